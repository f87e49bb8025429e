package dev.hookline.tables.typed;

import dev.hookline.clients.clickhouse.Literals;

/**
 * The SQL of the step {@code customfield_*}, which stands for all of an issue's custom fields that
 * are arrays. Their numbers differ between sites, but a column can tell a sprint by its content.
 */
final class JiraCustomFields {

  static final String STEP = "customfield_*";

  private static final String ELEMENTS =
      """
      arrayMap(raw -> if(startsWith(raw, '"com.atlassian.greenhopper.service.sprint.Sprint@'),
              '{"id":"' || extract(raw, %s) || '","state":"' || extract(raw, %s) || '"}', raw),
          arrayFlatten(arrayMap(member -> JSONExtractArrayRaw(member.2),
              arrayFilter(member -> startsWith(member.1, 'customfield_'), JSONExtractKeysAndValuesRaw(%s)))))""";

  private JiraCustomFields() {}

  /**
   * Returns SQL for the elements of all these arrays. Data Center sends a sprint as one string with
   * its goal, which becomes an object with only its id and its state.
   *
   * @param fields the arguments of a JSON function that select the parent of the custom fields
   */
  static String elements(String fields) {
    return ELEMENTS.formatted(
        Literals.of("[\\[,]id=(\\d+)[,\\]]"), Literals.of("[\\[,]state=([A-Z]+)[,\\]]"), fields);
  }
}
