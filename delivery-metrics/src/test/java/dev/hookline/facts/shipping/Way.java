package dev.hookline.facts.shipping;

/** A way of shipping. */
public enum Way {
  /** Pull requests and direct commits on main. Some deployments fail before they are live. */
  TRUNK,
  /** Features on develop, release branches into main, and hotfixes that are merged back. */
  GIT_FLOW,
  /** Production runs a release branch, which gets fixes from main by cherry-pick. */
  RELEASE_BRANCHES,
  /** Two services with a shared library, and documents that no service ships. */
  MONOREPO,
  /** A second repository names the version to run, and only its deployments are reported. */
  GITOPS,
  /** Each version goes to three regions. Some are rolled back. */
  REGIONS,
  /** Some changes break production and are reverted. */
  REVERTS;

  /** Simulates some weeks. The same seed gives the same history. */
  public Shipped simulate(long seed) {
    Journal journal = new Journal(seed);
    Routines team = new Routines(journal, this == GIT_FLOW ? "develop" : "main");
    return journal.close(
        switch (this) {
          case TRUNK -> team.trunk();
          case GIT_FLOW -> team.gitFlow();
          case RELEASE_BRANCHES -> team.releaseBranches();
          case MONOREPO -> team.monorepo();
          case GITOPS -> team.gitOps();
          case REGIONS -> team.regions();
          case REVERTS -> team.reverts();
        });
  }
}
