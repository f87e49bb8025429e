package dev.hookline.facts.shipping;

import java.util.ArrayList;
import java.util.List;

/** What a team does in each {@link Way}. Each routine returns the catalog that describes it. */
final class Routines {

  private static final int ROUNDS = 16;
  private static final int MAX_PAUSE_MINUTES = 24 * 60;
  private static final String MAIN = "main";
  private static final String CODE = "src/app.txt";
  private static final String DEFAULT_CATALOG = "";

  private final Journal journal;
  private final Remote remote;
  private final String trunk;
  private final List<Remote.Request> open = new ArrayList<>();

  Routines(Journal journal, String trunk) {
    this.journal = journal;
    this.trunk = trunk;
    this.remote = new Remote(journal, "acme/shop", trunk);
  }

  String trunk() {
    for (int round = 0; round < ROUNDS; round++) {
      work(CODE);
      if (journal.oneIn(2)) {
        remote.pushDirectly(MAIN, CODE);
      }
      remote.deploy(MAIN, remote.tip(MAIN), "staging", "success");
      if (journal.oneIn(4)) {
        remote.deploy(MAIN, remote.tip(MAIN), "production", "failure");
      } else {
        ship(MAIN);
      }
    }
    work(CODE);
    return DEFAULT_CATALOG;
  }

  String gitFlow() {
    remote.branch(MAIN, trunk);
    for (int round = 0; round < ROUNDS / 2; round++) {
      work(CODE);
      String release = "release/" + round;
      remote.branch(release, trunk);
      work(CODE);
      if (journal.oneIn(2)) {
        remote.merge(remote.propose(release, CODE));
      }
      remote.promote(release, MAIN);
      ship(MAIN);
      if (journal.oneIn(3)) {
        remote.merge(remote.propose(MAIN, CODE));
        ship(MAIN);
      }
      remote.promote(MAIN, trunk);
    }
    return DEFAULT_CATALOG;
  }

  String releaseBranches() {
    for (int round = 0; round < ROUNDS / 2; round++) {
      work(CODE);
      String release = "release/" + round;
      remote.branch(release, MAIN);
      ship(release);
      for (int fixes = journal.below(3); fixes > 0; fixes--) {
        work(CODE);
        Revision fix = remote.merge(remote.propose(MAIN, CODE, "Fix bug " + journal.nextId()));
        remote.backport(fix, release);
        ship(release);
      }
    }
    return DEFAULT_CATALOG;
  }

  String monorepo() {
    for (int round = 0; round < ROUNDS; round++) {
      work("apps/api/app.txt", "apps/web/app.txt", "libs/money/sum.txt", "docs/guide.md");
      for (String service : List.of("api", "web")) {
        if (round == 0 || journal.oneIn(2)) {
          remote.deploy(MAIN, remote.tip(MAIN), "production-" + service, "success");
          journal.goLive(
              remote.tip(MAIN),
              path -> path.startsWith("apps/" + service) || path.startsWith("libs/"));
        }
      }
    }
    return """
        services:
          api: {repository: acme/shop, paths: [apps/api/, libs/], environment: production-api}
          web: {repository: acme/shop, paths: [apps/web/, libs/], environment: production-web}
        """;
  }

  String gitOps() {
    Remote fleet = new Remote(journal, "acme/fleet", MAIN);
    for (int round = 0; round < ROUNDS; round++) {
      work(CODE);
      Revision image = remote.tip(MAIN);
      work(CODE);
      boolean isOurs = round == 0 || !journal.oneIn(3);
      Remote.Request request =
          isOurs
              ? fleet.propose(MAIN, "apps/shop/values.yaml", "Run " + image.sha().substring(0, 8))
              : fleet.propose(MAIN, "apps/proxy/values.yaml", "Scale the proxy");
      fleet.deploy(MAIN, fleet.mergeManifest(request), "production", "success");
      if (isOurs) {
        journal.goLive(image, CODE::equals);
      }
    }
    return """
        services:
          shop:
            repository: acme/shop
            deployed_from: {repository: acme/fleet, path: apps/shop/}
        """;
  }

  String regions() {
    work(CODE);
    Revision good = remote.tip(MAIN);
    rollOut(good, 3);
    for (int round = 0; round < ROUNDS; round++) {
      work(CODE);
      if (journal.oneIn(3)) {
        int reached = 1 + journal.below(3);
        rollOut(remote.tip(MAIN), reached);
        journal.breakProduction();
        rollOut(good, reached);
      } else {
        good = remote.tip(MAIN);
        rollOut(good, 3);
      }
    }
    return DEFAULT_CATALOG;
  }

  String reverts() {
    for (int round = 0; round < ROUNDS; round++) {
      work(CODE);
      String title = "Try idea " + journal.nextId();
      Revision risky = remote.merge(remote.propose(MAIN, CODE, title));
      boolean isBad = journal.oneIn(2);
      if (!isBad || !journal.oneIn(3)) { // Else the team notices before the deployment.
        ship(MAIN);
        if (isBad) {
          journal.breakProduction();
        }
      }
      if (isBad) {
        String message = "Revert \"" + title + "\"\n\nThis reverts commit " + risky.sha() + ".";
        remote.merge(remote.propose(MAIN, CODE, message));
        ship(MAIN);
      }
    }
    return DEFAULT_CATALOG;
  }

  /** Opens some pull requests and merges at least one. The others stay open over deployments. */
  private void work(String... paths) {
    for (int left = journal.below(3); left >= 0; left--) {
      journal.pass(MAX_PAUSE_MINUTES);
      open.add(remote.propose(trunk, paths[journal.below(paths.length)]));
    }
    do {
      remote.merge(open.remove(journal.below(open.size())));
    } while (!open.isEmpty() && journal.oneIn(2));
  }

  private void ship(String branch) {
    remote.deploy(branch, remote.tip(branch), "production", "success");
    journal.goLive(remote.tip(branch), path -> true);
  }

  private void rollOut(Revision version, int regions) {
    for (int region = 1; region <= regions; region++) {
      remote.deploy(MAIN, version, "production-" + region, "success");
      if (region == 1) {
        journal.goLive(version, path -> true);
      }
    }
  }
}
