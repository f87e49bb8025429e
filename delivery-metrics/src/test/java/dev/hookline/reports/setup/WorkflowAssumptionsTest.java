package dev.hookline.reports.setup;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WorkflowAssumptionsTest {

  @ParameterizedTest
  @CsvSource({
    "Deploy, '', true",
    "deployProd, '', true",
    "to-production, '', true",
    "Promote staging to production, '', true",
    "CI/CD, '', true",
    "Test and deploy, '', true",
    "Publish, '', true",
    "CI, '', false",
    "build-production, '', false",
    "Deploy preview, '', false",
    "deploy_pre-prod, '', false",
    "Deploy to test, '', false",
    "Release Drafter, '', false",
    "CI, deploy, true",
    "Test, deploy, true",
    "Staging, deploy, false",
    "Deploy, test, false",
    "Deploy, setup, false"
  })
  void theNamesSayWhetherItDeploys(String workflow, String job, boolean deploys) {
    assertThat(WorkflowAssumptions.hint(workflow, job).matches()).isEqualTo(deploys);
  }
}
