package dev.hookline.facts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.hookline.facts.row.ChangeFact;
import dev.hookline.facts.row.SharedChangeFact;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A change of a shared library belongs to each service that ships it. */
class SharedChangesTest {
  private static final long HOUR = 3_600;
  private static final String SERVICES =
      """
      services:
        shop: {repository: acme/shop, paths: [shop, ui], environment: prod-shop}
        admin: {repository: acme/shop, paths: [admin, ui], environment: prod-admin}
        blog: {repository: acme/shop, paths: [blog, ui], environment: prod-blog}
        docs: {repository: acme/shop, paths: [docs, ui], environment: prod-docs}
      """;

  @ParameterizedTest
  @ValueSource(strings = {"github", "gitlab"})
  void eachFurtherServiceHasItsOwnDeploymentAndLeadTime(String source) {
    Story story = new Story(source);
    story.squash(1, "main", "ui/button.js");
    story.deploy("m1", "main", "prod-shop", "success");
    story.skip(23);
    story.deploy("unknown commit", "main", "prod-admin", "success");
    story.skip(10 * 24);
    story.deploy("m1", "main", "prod-blog", "success");
    story.squash(2, "main", "ui/waiting.js");

    CaseRows rows = story.rows(SERVICES);

    assertThat(rows.all(ChangeFact.class))
        .extracting(
            ChangeFact::number,
            row -> row.deployment().service(),
            row -> row.leadTime().leadSeconds())
        .containsExactly(tuple(1L, "shop", 4 * HOUR), tuple(2L, null, null));
    assertThat(rows.all(SharedChangeFact.class))
        .extracting(
            row -> row.deployment().service(),
            row -> row.deployment().linkMethod(),
            row -> row.leadTime().leadSeconds(),
            SharedChangeFact::whyNot)
        .containsExactly(
            tuple("admin", "time", 28 * HOUR, null),
            tuple("blog", "commit", 269 * HOUR, "before the first deployment"),
            tuple("docs", null, null, "not deployed yet"));
  }
}
