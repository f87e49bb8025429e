package dev.hookline.chaos.mutants;

import static org.assertj.core.api.Assertions.assertThat;

import dev.hookline.testsupport.docs.Checkout;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MutantsIT {

  @Test
  void everyMutantIsCaughtAndEveryControlPasses(@TempDir Path directory) throws Exception {
    List<Trial> trials = Mutants.run(1, directory, Checkout.dist());

    assertThat(trials).extracting(Trial::mutant).containsExactly(Mutant.values());
    assertThat(trials).allSatisfy(trial -> assertThat(trial.failures()).isEmpty());
  }
}
