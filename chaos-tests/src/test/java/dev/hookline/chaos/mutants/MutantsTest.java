package dev.hookline.chaos.mutants;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.chaos.checker.Checker;
import dev.hookline.chaos.checker.Checkers;
import dev.hookline.chaos.checker.ClaimsAreTrue;
import dev.hookline.chaos.checker.PaymentsAgree;
import dev.hookline.chaos.checker.StallIsReported;
import dev.hookline.chaos.checker.Violation;
import dev.hookline.testsupport.docs.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class MutantsTest {

  private static final Violation LOSS = new Violation("NoLoss", "acme:github:1", "no row");

  @Test
  void aSurvivingMutantOrAFailingControlFailsTheTrial() {
    assertThat(new Trial(Mutant.DONE_BEFORE_THE_SEND, List.of(), List.of()).failures())
        .containsExactly("done-before-the-send survived: NoLoss found no violation");
    assertThat(new Trial(Mutant.DONE_BEFORE_THE_SEND, List.of(LOSS), List.of()).failures())
        .isEmpty();
    assertThat(new Trial(Mutant.DONE_BEFORE_THE_SEND, List.of(LOSS), List.of(LOSS)).failures())
        .singleElement()
        .asString()
        .startsWith("the control of done-before-the-send failed: ");
  }

  @Test
  void eachNamesCheckersThatExist() {
    List<String> checkers =
        Stream.concat(
                Checkers.all().stream().map(Checker::name),
                Stream.of(PaymentsAgree.NAME, ClaimsAreTrue.NAME, StallIsReported.NAME))
            .toList();
    assertThat(Mutant.values())
        .allSatisfy(mutant -> assertThat(mutant.caughtBy()).isNotEmpty().isSubsetOf(checkers));
  }

  @Test
  void theDocsListExactlyTheseMutants() throws IOException {
    String document = Files.readString(Checkout.root().resolve("docs/internals/chaos-checkers.md"));
    List<String> listed =
        Pattern.compile(
                "^\\| `([a-z0-9-]+)` \\|.*\\| ([A-Za-z]+(?:, [A-Za-z]+)*) \\|$", Pattern.MULTILINE)
            .matcher(document.substring(document.indexOf("## Mutants")))
            .results()
            .map(row -> row.group(1) + " by " + row.group(2))
            .toList();
    assertThat(listed)
        .containsExactlyElementsOf(
            Arrays.stream(Mutant.values())
                .map(mutant -> mutant.label() + " by " + String.join(", ", mutant.caughtBy()))
                .toList());
  }
}
