package dev.hookline.metrics.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.cli.command.AuditedInstallation;
import dev.hookline.clients.clickhouse.Sql;
import dev.hookline.factstore.FactStore;
import dev.hookline.importer.StoringGateway;
import dev.hookline.importer.git.GitShell;
import dev.hookline.model.Origin;
import dev.hookline.model.Push;
import dev.hookline.model.Repository;
import dev.hookline.reports.panel.NameLookup;
import dev.hookline.testsupport.junit.Thorough;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests which imported clones count as one repository. The facts are updated after each import. */
class CloneIdentityIT extends AuditedInstallation {
  @AutoClose private StoringGateway gateway;
  private FactStore facts;

  @BeforeEach
  void createAClone() throws Exception {
    gateway = new StoringGateway(writer());
    commands.set("gateway", gateway.address());
    facts = new FactStore(installation.requireWriter());
    shell("create shop https://example.org/acme/shop A B C; git -C shop tag -am One v1");
  }

  @Test
  @Thorough
  void aHistoryCountsOnceWhateverItsRemote() throws Exception {
    importClone("shop");
    installation
        .requireWriter()
        .execute(
            Sql.of("INSERT INTO catalogs (org, document) SELECT 'acme', {document:String}")
                .bind("document", "{\"services\": {\"till\": {\"repository\": \"acme/shop\"}}}"));
    shell(
        """
        git clone -q shop without-url; add without-url Local
        git -C without-url remote remove origin
        add shop D; git -C shop remote set-url origin git@ssh.example.org:v3/acme/store
        """);
    importClone("shop");
    assertThat(changes()).containsExactly("v3/acme/store ABCD");

    importClone("without-url");
    shell("add shop E; git -C shop remote set-url origin https://example.com/new/store");
    importClone("shop");

    assertThat(changes()).containsExactly("new/store ABCDE");
    assertThat(database.lines("SELECT service FROM v_deployments WHERE source = 'git'"))
        .as("the catalog still has the first name")
        .containsExactly("till");
    assertThat(namesInTheFilter()).contains("new/store").doesNotContain("acme/shop", "without-url");
    facts = new FactStore(installation.requireWriter());
    facts.update();
    assertThat(changes()).as("after a restart").containsExactly("new/store ABCDE");
  }

  @Test
  void differentHistoriesWithOneNameStayApart() throws Exception {
    importClone("shop");
    shell(
        """
        create other https://example.com/acme/shop X Y
        mkdir a b; create a/lib '' K; create b/lib '' L
        """);
    for (String clone : List.of("other", "a/lib", "b/lib", "shop")) {
      importClone(clone);
    }

    assertThat(changes()).containsExactly("acme/shop ABC", "acme/shop~2 XY", "lib K", "lib~2 L");
    assertThat(namesInTheFilter()).contains("acme/shop", "acme/shop~2");
  }

  @Test
  @Thorough
  void twoProductsThatBeganAsCopiesOfOneStarterStayApart() throws Exception {
    shell(
        """
        git clone -q shop blog; git -C blog remote remove origin
        git -C blog remote add origin https://example.org/acme/blog
        add shop D E F G; add blog W X Y Z
        """);
    importClone("shop");
    importClone("blog");

    assertThat(changes()).containsExactly("acme/blog ABCWXYZ", "acme/shop ABCDEFG");
  }

  @Test
  void anotherHistoryAtTheSameUrlIsRefusedUnlessItIsARewrite() throws Exception {
    importClone("shop");
    shell("create other https://example.org/acme/shop X Y; git -C other tag -am One v1");
    int requests = gateway.requests.size();

    commands.assertFails(
        "--rewritten", "import", "git", home.resolve("other").toString(), "--org=acme");
    assertThat(gateway.requests).hasSize(requests);

    commands.output("import", "git", home.resolve("other").toString(), "--org=acme", "--rewritten");
    facts.update();
    assertThat(changes()).containsExactly("acme/shop XY");
  }

  @Test
  void aCloneJoinsTheProvidersRepositoryThatContinuesItsHistory() throws Exception {
    importClone("shop");
    providerPushes("team/store", shell("git -C shop rev-parse HEAD"), "2024-04-01T00:00:00Z");

    assertThat(changes()).containsExactly("team/store ABC");
    assertThat(namesInTheFilter()).contains("team/store").doesNotContain("acme/shop");
  }

  @Test
  void aCloneThatLacksTheEarlierPushesOfItsNamesakeStaysApart() throws Exception {
    providerPushes("acme/shop", "b".repeat(40), "2024-02-01T00:00:00Z");
    importClone("shop");

    assertThat(changes()).containsExactly("acme/shop~2 ABC");
  }

  private void providerPushes(String name, String before, String time) {
    Origin origin = new Origin("acme", "gitlab", "push", 1);
    Instant at = Instant.parse(time);
    String after = "a".repeat(40);
    database
        .events()
        .addObjects(
            List.of(
                new Repository(origin, 77, name, "main"),
                new Push(
                    origin, 77, "main", false, true, at, before, after, false, false, false, false,
                    "", false, 0)))
        .flush();
    facts.update();
  }

  private void importClone(String directory) {
    commands.output("import", "git", home.resolve(directory).toString(), "--org=acme");
    facts.update();
  }

  private List<String> changes() {
    return database.lines(
        """
        SELECT concat(repo_name, ' ', arrayStringConcat(arraySort(groupArray(title)))) FROM v_changes
        WHERE source = 'git' GROUP BY repo_id, repo_name ORDER BY repo_name""");
  }

  private Iterable<String> namesInTheFilter() {
    return new NameLookup(installation.analyst()).repositories("acme").keySet();
  }

  private String shell(String script) throws IOException, InterruptedException {
    return GitShell.run(
        home,
        """
        add() { for title in "${@:2}"; do git -C $1 commit -q --allow-empty -m $title; done; }
        create() {
          git init -q -b main $1; add $1 "${@:3}"
          [ -z "$2" ] || git -C $1 remote add origin $2
        }
        """
            + script);
  }
}
