package dev.hookline.tables.typed;

import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hookline.config.Settings;
import dev.hookline.testsupport.docs.Checkout;
import dev.hookline.testsupport.docs.Releases;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The shipped models, and the files that name them. */
class ModelsTest {
  private static final String COLUMNS = "models.tsv";

  @TempDir private Path folder;

  @Test
  void aModelInFullDefinesTheSameTable() throws IOException {
    for (Model model : Models.ofTables()) {
      assertThat(table(TypedTableDraft.of(model)))
          .as(model.name())
          .isEqualTo(table(ModelFiles.textOf(model)));
      assertThat(model.about()).as(model.name()).isNotEmpty();
    }
    assertThat(Models.ofTables().stream().map(Model::table))
        .doesNotHaveDuplicates()
        .doesNotContain("");
  }

  @Test
  void aFileAddsColumnsAndReplacesSettings() throws IOException {
    TypedTable table =
        table(
            """
            model: Stripe.Invoice
            source: [custom-stripe, custom-stripe-eu]
            ignoredTypes: [invoice.sent]
            columns:
              total: {path: data.object.total, type: Float64}
              team: {path: data.object.metadata.team, type: String}
            """);

    assertThat(table.sources()).containsExactly("custom-stripe", "custom-stripe-eu");
    assertThat(table.types())
        .contains("invoice.paid", "invoice.deleted")
        .doesNotContain("invoice.sent");
    assertThat(table.shownColumns().stream().map(column -> column.name() + " " + column.type()))
        .contains("status String", "total Float64", "team String")
        .doesNotContain("total Int64");
  }

  @Test
  void aColumnIsAddedToAFileAsTheUserWroteItOrNotAtAll() throws IOException {
    String column = "{path: a, type: Int64}";
    Path file = folder.resolve("t.yaml");
    for (String text :
        List.of(
            "model: jira.issue # mine",
            "\uFEFFmodel: jira.issue\r\ncolumns: # mine\r\n\r\n # b\r\n    b: " + column + "\r\n",
            "columns:\nmodel: jira.issue # mine\n")) {
      assertThat(ModelFiles.addColumn(Files.writeString(file, text), "a", column))
          .as(text)
          .isTrue();
      assertThat(ModelFiles.hasColumn(file, "a")).isTrue();
      assertThat(file).content().contains("# mine");
    }
    for (String text :
        List.of("{model: jira.issue}", "model: jira.issue\ncolumns: {b: " + column + "}")) {
      assertThat(ModelFiles.addColumn(Files.writeString(file, text), "a", column))
          .as(text)
          .isFalse();
      assertThat(file).hasContent(text);
    }
    assertThat(folder.toFile().list()).containsExactly("t.yaml");
  }

  @Test
  void anUnknownModelIsRefusedWithTheKnownOnes() {
    assertThatThrownBy(() -> table("model: stripe.invoices"))
        .hasMessageContainingAll("model", "stripe.invoices", "stripe.invoice,");
    assertThatThrownBy(() -> table("model: gitea.issue")).hasMessageContaining("table list");
  }

  @Test
  void connectAddsFewTablesAndNoSecurityAlerts() {
    List<Model> defaults = Models.ofTables().stream().filter(Model::isDefault).toList();

    assertThat(defaults.stream().collect(groupingBy(Model::source, counting())))
        .containsOnlyKeys("github", "jira", "gitlab", "custom-stripe", "custom-shopify")
        .allSatisfy((source, models) -> assertThat(models).as(source).isLessThanOrEqualTo(10));
    assertThat(defaults).noneMatch(model -> model.object().endsWith("_alert"));
  }

  @Test
  void everyReleasedColumnKeepsItsNameAndType() throws IOException {
    List<String> current = new ArrayList<>();
    for (Model model : Models.ofTables()) {
      for (TypedColumn column : table(ModelFiles.textOf(model)).columns()) {
        current.add(
            String.join(
                "\t", model.name(), column.name(), column.type() + (column.array() ? "[]" : "")));
      }
    }
    // dev/releases/freeze copies this file.
    Files.write(Checkout.root().resolve("user-tables/target").resolve(COLUMNS), current);

    assertThat(current).contains("github.workflow_job\tlabels\tString[]");
    for (Path released : Releases.ofCheckout().files(COLUMNS)) {
      assertThat(current)
          .as("users query the columns of %s", released)
          .containsAll(Files.readAllLines(released));
    }
  }

  private TypedTable table(String yaml) throws IOException {
    Path file = Files.writeString(folder.resolve("t.yaml"), yaml);
    return Settings.load(file, TypedTableFile.class, Map.of()).toTable("t", 1);
  }
}
