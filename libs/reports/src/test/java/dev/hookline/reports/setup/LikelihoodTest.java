package dev.hookline.reports.setup;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LikelihoodTest {

  @ParameterizedTest
  @CsvSource({
    "Deploy, HIGH",
    "deployProd, HIGH",
    "to-production, HIGH",
    "Promote staging to production, HIGH",
    "CI/CD, MEDIUM",
    "Test and deploy, MEDIUM",
    "Publish, MEDIUM",
    "pipeline, UNKNOWN",
    "CI, NONE",
    "lint, NONE",
    "ESLint, NONE",
    "CodeQL, NONE",
    "e2e, NONE",
    "build-production, NONE",
    "Deploy preview, NONE",
    "deploy_pre-prod, NONE",
    "Deploy to test, NONE",
    "Release Drafter, NONE"
  })
  void aWorkflowIsRatedByItsName(String name, Likelihood expected) {
    assertThat(Likelihood.ofWorkflow(name)).isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({
    "CI, deploy, HIGH",
    "Staging, deploy, NONE",
    "Deploy, test, NONE",
    "Deploy, setup, NONE"
  })
  void aJobMustSayThatItDeploys(String workflow, String job, Likelihood expected) {
    assertThat(Likelihood.ofJob(workflow, job)).isEqualTo(expected);
  }
}
