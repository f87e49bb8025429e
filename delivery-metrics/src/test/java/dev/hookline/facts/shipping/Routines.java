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
  private final TrackedRepository shop;
  private final String trunk;
  private final List<TrackedRepository.OpenPullRequest> open = new ArrayList<>();

  Routines(Journal journal, String trunk) {
    this.journal = journal;
    this.trunk = trunk;
    this.shop = new TrackedRepository(journal, "shop", trunk);
  }

  String trunk() {
    for (int round = 0; round < ROUNDS; round++) {
      work(CODE);
      if (journal.oneIn(2)) {
        shop.pushDirectly(MAIN, CODE);
      }
      shop.deploy(MAIN, shop.tip(MAIN), "staging", "success");
      if (journal.oneIn(4)) {
        shop.deploy(MAIN, shop.tip(MAIN), "production", "failure");
      } else {
        ship(MAIN);
      }
    }
    work(CODE);
    return DEFAULT_CATALOG;
  }

  String gitFlow() {
    shop.createBranch(MAIN, trunk);
    for (int round = 0; round < ROUNDS / 2; round++) {
      work(CODE);
      String release = "release/" + round;
      shop.createBranch(release, trunk);
      work(CODE);
      if (journal.oneIn(2)) {
        shop.merge(shop.openPullRequest(release, CODE));
      }
      shop.promote(release, MAIN);
      ship(MAIN);
      if (journal.oneIn(3)) {
        shop.merge(shop.openPullRequest(MAIN, CODE));
        ship(MAIN);
      }
      shop.promote(MAIN, trunk);
    }
    return DEFAULT_CATALOG;
  }

  String releaseBranches() {
    for (int round = 0; round < ROUNDS / 2; round++) {
      work(CODE);
      String release = "release/" + round;
      shop.createBranch(release, MAIN);
      ship(release);
      for (int fixes = journal.randomInt(3); fixes > 0; fixes--) {
        work(CODE);
        String title = "Fix bug " + journal.nextNumber();
        Revision fix = shop.merge(shop.openPullRequest(MAIN, CODE, title));
        shop.backport(fix, title, release);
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
          shop.deploy(MAIN, shop.tip(MAIN), "production-" + service, "success");
          journal.goLive(
              shop.tip(MAIN),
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
    TrackedRepository fleet = new TrackedRepository(journal, "fleet", MAIN);
    for (int round = 0; round < ROUNDS; round++) {
      work(CODE);
      Revision image = shop.tip(MAIN);
      work(CODE);
      boolean isOurs = round == 0 || !journal.oneIn(3);
      TrackedRepository.OpenPullRequest request =
          isOurs
              ? fleet.openPullRequest(
                  MAIN, "apps/shop/values.yaml", "Run " + image.sha().substring(0, 8))
              : fleet.openPullRequest(MAIN, "apps/proxy/values.yaml", "Scale the proxy");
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
    Revision good = shop.tip(MAIN);
    rollOut(good, 3);
    for (int round = 0; round < ROUNDS; round++) {
      work(CODE);
      if (journal.oneIn(3)) {
        int reached = 1 + journal.randomInt(3);
        rollOut(shop.tip(MAIN), reached);
        journal.breakProduction();
        rollOut(good, reached);
      } else {
        good = shop.tip(MAIN);
        rollOut(good, 3);
      }
    }
    return DEFAULT_CATALOG;
  }

  String reverts() {
    for (int round = 0; round < ROUNDS; round++) {
      work(CODE);
      String title = "Try idea " + journal.nextNumber();
      Revision risky = shop.merge(shop.openPullRequest(MAIN, CODE, title));
      boolean isBad = journal.oneIn(2);
      if (!isBad || !journal.oneIn(3)) { // Else the team notices before the deployment.
        ship(MAIN);
        if (isBad) {
          journal.breakProduction();
        }
      }
      if (isBad) {
        String message = "Revert \"" + title + "\"\n\nThis reverts commit " + risky.sha() + ".";
        shop.merge(shop.openPullRequest(MAIN, CODE, message));
        ship(MAIN);
      }
    }
    return DEFAULT_CATALOG;
  }

  /** Opens some pull requests and merges at least one. The others stay open across deployments. */
  private void work(String... paths) {
    for (int left = journal.randomInt(3); left >= 0; left--) {
      journal.advanceClock(MAX_PAUSE_MINUTES);
      open.add(shop.openPullRequest(trunk, paths[journal.randomInt(paths.length)]));
    }
    do {
      shop.merge(open.remove(journal.randomInt(open.size())));
    } while (!open.isEmpty() && journal.oneIn(2));
  }

  private void ship(String branch) {
    shop.deploy(branch, shop.tip(branch), "production", "success");
    journal.goLive(shop.tip(branch), path -> true);
  }

  private void rollOut(Revision version, int regions) {
    for (int region = 1; region <= regions; region++) {
      shop.deploy(MAIN, version, "production-" + region, "success");
      if (region == 1) {
        journal.goLive(version, path -> true);
      }
    }
  }
}
