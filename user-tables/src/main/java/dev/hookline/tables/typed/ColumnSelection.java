package dev.hookline.tables.typed;

import static java.util.Objects.requireNonNullElse;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.util.List;
import java.util.Map;

/**
 * The settings that narrow what a column reads at its paths. See {@link TypedTableFile.Column}.
 *
 * @param completeIf a path, or an empty string
 */
public record ColumnSelection(
    List<Map<String, List<String>>> where, List<String> orgs, String completeIf) {

  static final ColumnSelection ALL = new ColumnSelection(List.of(), List.of(), "");

  /** Fills in the defaults. */
  public ColumnSelection {
    where = requireNonNullElse(where, List.of());
    orgs = requireNonNullElse(orgs, List.of());
    completeIf = requireNonNullElse(completeIf, "");
  }

  /** Returns the settings as a column's line has them, each after a comma. */
  String toYaml() {
    return (where.isEmpty() ? "" : ", where: " + new ObjectMapper().valueToTree(where))
        + (orgs.isEmpty() ? "" : ", orgs: " + YamlText.list(orgs))
        + (completeIf.isEmpty() ? "" : ", completeIf: " + YamlText.quote(completeIf));
  }
}
