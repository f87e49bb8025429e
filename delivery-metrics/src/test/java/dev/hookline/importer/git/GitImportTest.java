package dev.hookline.importer.git;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.hookline.clients.HooklineException;
import dev.hookline.config.Size;
import dev.hookline.contract.RecordLimit;
import dev.hookline.model.Commit;
import dev.hookline.model.Tag;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the import of clones that were created with the real git program. */
class GitImportTest {

  private static final String SHOP =
      """
      git init -q -b trunk-2 shop; cd shop
      git remote add origin https://ci:s3cret@Git.example.org:8443/acme/shop.git
      for n in 1 2 3; do mkdir d$n; echo $n > d$n/f; git add .; git commit -qm "Add $n"; done
      """;

  @TempDir private Path home;

  @Test
  void everyFormOfAUrlIsOneRepository() {
    RepositoryIdentity shop =
        RepositoryIdentity.parse("https://example.org/acme/shop").orElseThrow();

    assertThat(shop.name()).isEqualTo("acme/shop");
    assertThat(
            List.of(
                "git@example.org:acme/shop.git",
                "example.org:/acme/shop",
                "ssh://git@Example.org:22/acme/shop.git/",
                "http://ci:p@s/s#@example.org/acme/shop.git?token=1"))
        .allSatisfy(url -> assertThat(RepositoryIdentity.parse(url)).contains(shop));
    assertThat(RepositoryIdentity.parse("https://example.com/acme/shop").orElseThrow())
        .isNotEqualTo(shop);
    assertThat(
            List.of(
                "/srv/shop.git", "../a:b", "file:///srv/shop", "C:/shop", "https://ci:p/w@host"))
        .allSatisfy(url -> assertThat(RepositoryIdentity.parse(url)).isEmpty());
  }

  @Test
  void everyKindOfCloneGivesTheSameEvents() throws Exception {
    shell(
        SHOP
            + """
            git config uploadpack.allowFilter true; url=$(git config remote.origin.url); cd ..
            git clone -q --bare shop bare; git clone -q shop topic
            git clone -q --no-checkout --filter=blob:none "file://$PWD/shop" blobless
            for clone in bare topic blobless; do git -C $clone remote set-url origin $url; done
            cd topic; git checkout -qb topic; git commit -q --allow-empty -m Unmerged
            git worktree add -q --detach ../worktree
            """);
    Imported shop = Imported.from(home.resolve("shop"));

    assertThat(shop.all(Commit.class))
        .extracting(Commit::paths)
        .containsExactly(List.of("d1/f"), List.of("d2/f"), List.of("d3/f"));
    assertThat(shop.events())
        .noneMatch(event -> new String(event.body(), UTF_8).contains("s3cret"));
    for (String clone : List.of("bare", "topic", "topic/d1", "worktree", "blobless")) {
      assertThat(Imported.from(home.resolve(clone)).commitEventIds())
          .as(clone)
          .isEqualTo(shop.commitEventIds());
    }
  }

  /** Each case makes an incomplete clone, and then runs the command that the refusal names. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '"',
      textBlock =
          """
          --depth 1       |                                    |         | git fetch --unshallow --tags origin
          --filter=tree:0 |                                    |         | git fetch --refetch --no-filter origin
          --filter=tree:1 |                                    |         | git fetch --refetch --no-filter origin
          --no-tags       |                                    |         | git config --unset remote.origin.tagOpt && git fetch --tags origin
          -q              | forget                             | trunk-2 | git fetch --tags origin +refs/heads/trunk-2:refs/remotes/origin/trunk-2
          -q              | forget                             |         | git fetch --tags origin '+refs/heads/*:refs/remotes/origin/*' && git remote set-head origin --auto
          --single-branch -b topic |                           |         | git fetch --tags origin '+refs/heads/*:refs/remotes/origin/*' && git remote set-head origin --auto
          -q              | git replace --graft HEAD           |         | git replace -d
          -q              | git rev-parse HEAD > .git/info/grafts |      | git clone --bare
          """)
  void anIncompleteCloneIsRefusedWithTheWayOut(
      String options, @Nullable String damage, @Nullable String branch, String wayOut)
      throws Exception {
    shell(
        SHOP
            + """
            git tag -am One v1 HEAD~2; git branch topic HEAD~; git config uploadpack.allowFilter true
            cd ..; git clone -q --no-checkout %s "file://$PWD/shop" clone; cd clone; mkdir -p .git/info
            git config gc.autoDetach false # or a refetch leaves git writing while the directory is deleted
            forget() { git checkout -q --detach; git remote set-head origin -d; git branch -qD trunk-2; git branch -qrd origin/trunk-2; }
            %s
            """
                .formatted(options, Objects.toString(damage, "")));
    Path clone = home.resolve("clone");
    String givenBranch = Objects.toString(branch, "");

    assertThatThrownBy(() -> GitClone.open(clone, "", givenBranch, warning -> {}).close())
        .isInstanceOf(HooklineException.class)
        .hasMessageContaining(wayOut);

    shell(
        switch (wayOut) {
          case "git replace -d" -> "cd clone; git replace -d $(git rev-parse HEAD)";
          case "git clone --bare" -> "rm -rf clone; git clone -q --bare shop clone";
          default -> "cd clone; " + wayOut;
        });
    Imported imported = Imported.from(clone, givenBranch);
    assertThat(imported.all(Commit.class))
        .extracting(Commit::paths)
        .containsExactly(List.of("d1/f"), List.of("d2/f"), List.of("d3/f"));
    assertThat(imported.all(Tag.class)).hasSize(1);
  }

  @Test
  void aCloneThatHasLostACommitIsRefused() throws Exception {
    shell(SHOP + "rm -f .git/objects/$(git rev-parse HEAD~ | sed 's,..,&/,')");

    assertThatThrownBy(() -> Imported.from(home.resolve("shop")))
        .hasMessageContaining("git clone --bare");
  }

  @Test
  void peelsTagsAndReadsTheCommitsOfReleaseBranches() throws Exception {
    shell(
        SHOP
            + """
            git tag light HEAD~2; git tag tree HEAD^{tree}; git tag -am blob blob HEAD:d1/f
            GIT_COMMITTER_DATE=2024-03-05T00:00:00Z git tag -am one inner
            GIT_COMMITTER_DATE=2024-03-06T00:00:00Z git tag -am two outer inner
            git checkout -qb release HEAD~; git commit -q --allow-empty -m Fix; git tag patch
            git checkout -q trunk-2; git branch -qD release
            """);
    Imported imported = Imported.from(home.resolve("shop"));
    Map<String, String> subjects = new HashMap<>();
    imported.all(Commit.class).forEach(commit -> subjects.put(commit.sha(), commit.subject()));

    assertThat(imported.all(Tag.class))
        .map(tag -> tag.name() + ", " + subjects.get(tag.sha()) + ", " + tag.pushedAt())
        .containsExactly(
            "light, Add 1, 2024-03-01T00:00:00Z",
            "patch, Fix, 2024-03-01T00:00:00Z",
            "inner, Add 3, 2024-03-05T00:00:00Z",
            "outer, Add 3, 2024-03-06T00:00:00Z");
    assertThat(imported.all(Tag.class))
        .filteredOn(Tag::isUndated)
        .extracting(Tag::name)
        .containsExactly("light", "patch");
    assertThat(imported.all(Commit.class))
        .extracting(Commit::onDefaultBranch)
        .containsExactly(true, true, true, false);
  }

  @Test
  void readsOddCommits() throws Exception {
    shell(
        SHOP
            + """
            add() { git update-ref HEAD $({
              git log -1 --format='tree %T%nparent %H'; printf "author $1\\ncommitter $1\\n$2"; cat
            } | git hash-object -t commit -w --literally --stdin); }
            printf 'Gr\\374n' | add 'J\\366rg <j@x> 0 +0000' 'encoding ISO-8859-1\\n\\n'
            printf 'Gr\\374n' | add 'Abbot <a@x> 99999999999999999 +9999' 'encoding nonsense\\n\\n'
            { seq 1000000; echo This reverts commit abcdef1; } | add 'dependabot[bot] <d@x> 9999999999 +0000' '\\n'
            echo Nobody | add '' '\\n'
            git reset -q $(git commit-tree -m Octopus -p HEAD -p HEAD~ -p HEAD~2 HEAD^{tree})
            """);
    List<Commit> odd = Imported.from(home.resolve("shop")).all(Commit.class).subList(3, 8);

    assertThat(odd)
        .extracting(Commit::subject)
        .containsExactly("Grün", "Grün", "1", "Nobody", "Octopus");
    assertThat(odd)
        .extracting(Commit::authoredAt)
        .containsOnly(Instant.parse("2024-03-01T00:00:00Z"));
    assertThat(odd)
        .extracting(Commit::authorIsBot)
        .containsExactly(false, false, true, false, false);
    assertThat(odd.get(0).author()).isEqualTo("Jörg");
    assertThat(odd.get(2).mentions().revertedCommits()).containsExactly("abcdef1");
    assertThat(odd.get(4).parents()).hasSize(3);
  }

  @Test
  void aGrowingBranchRepeatsItsEventsAndEachFitsAStoredPayload() throws Exception {
    String grow =
        """
        for n in $(seq 520); do
          printf 'commit refs/heads/trunk-2\\ncommitter A <a@x> 1709251200 +0000\\ndata 3000\\n%03000d\\n' $n
          [ $n != 1 ] || echo from refs/heads/trunk-2^0
        done | git fast-import --quiet
        """;
    shell(SHOP + grow);
    Imported first = Imported.from(home.resolve("shop"));
    shell("cd shop; git commit -q --allow-empty -m More");
    List<String> second = Imported.from(home.resolve("shop")).commitEventIds();

    assertThat(first.all(Commit.class)).hasSize(523);
    assertThat(first.events())
        .allMatch(event -> event.body().length < Size.parse(RecordLimit.MIN).bytes());
    assertThat(second.subList(0, second.size() - 1))
        .hasSizeLessThan(10)
        .isEqualTo(first.commitEventIds());
  }

  @Test
  void aLaterImportSendsTheCommitsUnderTheSameIds() throws Exception {
    shell(SHOP);
    Imported later = Imported.from(home.resolve("shop"), "", Imported.NOW.plus(Duration.ofDays(7)));

    assertThat(later.commitEventIds())
        .hasSize(3)
        .isEqualTo(Imported.from(home.resolve("shop")).commitEventIds());
  }

  private void shell(String script) throws IOException, InterruptedException {
    GitShell.run(home, script);
  }
}
