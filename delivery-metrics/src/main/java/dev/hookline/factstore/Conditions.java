package dev.hookline.factstore;

import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.facts.scope.RepositoryKey;
import java.math.BigInteger;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Builds and combines SQL conditions while preserving their bound parameters. */
final class Conditions {

  static final Sql ALL = Sql.of("true");

  private static final Sql REPOSITORIES =
      Sql.of(
          """
          (source, repo_id) IN (
              SELECT arrayJoin(arrayZip({sources:Array(String)}, {repo_ids:Array(UInt64)})))""");

  private Conditions() {}

  /**
   * Fills a template like {@link String#formatted}, and merges the parameters of the parts. Nothing
   * is escaped, so each part must be an {@link Sql}, an identifier or a constant.
   */
  static Sql format(String template, Object... parts) {
    Map<String, String> parameters = new HashMap<>();
    Object[] texts = parts.clone();
    for (int i = 0; i < parts.length; i++) {
      if (parts[i] instanceof Sql sql) {
        parameters.putAll(sql.parameters());
        texts[i] = sql.text();
      }
    }
    return new Sql(template.formatted(texts), parameters);
  }

  static Sql and(Sql first, Sql second) {
    return format("(%s) AND (%s)", first, second);
  }

  static Sql union(List<Sql> queries) {
    String template = String.join(" UNION ALL ", Collections.nCopies(queries.size(), "(%s)"));
    return format(template, queries.toArray());
  }

  /**
   * Returns the condition {@code column IN values}. The column may be an expression, and ClickHouse
   * converts the strings to its type.
   */
  static Sql in(String column, Collection<String> values) {
    String parameter = column.replaceAll("\\W", "") + "_values";
    return Sql.of("%s IN {%s:Array(String)}".formatted(column, parameter)).bind(parameter, values);
  }

  static Sql repositories(Collection<RepositoryKey> keys) {
    return REPOSITORIES
        .bind("sources", keys.stream().map(RepositoryKey::source).toList())
        .bind(
            "repo_ids",
            keys.stream().map(key -> new BigInteger(Long.toUnsignedString(key.repoId()))).toList());
  }
}
