package dev.drover.daemon.simulation.cases;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.daemon.simulation.Mix;
import dev.drover.daemon.simulation.Story;
import dev.drover.daemon.simulation.StoryGenerator;
import dev.drover.daemon.simulation.Violation.Guarantee;
import dev.drover.levels.TestLevel;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the handover by the votes of a simulated signer, and that their checks can fail. */
@Tag(TestLevel.SWEEPS)
class SignerVotesTest {
  private static Optional<Guarantee> run(String file, String features, String steps) {
    String header =
        "seed 1, file src/test/simulation/validators/%s.yaml, %s\n".formatted(file, features);
    return Story.parse(header + steps.replace(';', '\n'))
        .run(line -> {})
        .map(found -> found.guarantee);
  }

  @ParameterizedTest
  @CsvSource({
    "peer-and-citizen, 40s lag bystander 15 for 90s;70s power-loss host for 30s",
    "role-commands, 40s lag bystander 2 for 40s;50s standby host for 20s",
    "followers, 40s halt-chain host for 60s;50s reboot host"
  })
  void signsTwiceOnlyWithoutTheHandover(String file, String steps) {
    assertThat(run(file, "any-faults, no-handover", steps)).contains(Guarantee.SIGNED_ONCE);
    assertThat(run(file, "any-faults", steps)).isEmpty();
  }

  @Test
  void signerThatDeniesItsRoleEndsOnlyWithItsDemotionOrStop() {
    assertThat(StoryGenerator.generate(70259, Set.of(Mix.SIGNER)).run(line -> {})).isEmpty();
  }

  @Test
  void signingThatNeverResumesIsAViolation() {
    assertThat(run("role-commands", "any-faults", "40s standby pcmk1;40s standby pcmk2"))
        .contains(Guarantee.SIGNING_RESUMES);
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void generatedStoryKeepsTheGuarantees(long seed) {
    assertThat(StoryGenerator.generate(seed, Set.of(Mix.SIGNER)).run(line -> {})).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 3})
  void generatedStoryWithWrongClocksKeepsTheGuarantees(long seed) {
    assertThat(StoryGenerator.generate(seed, Set.of(Mix.CLOCKS)).run(line -> {})).isEmpty();
  }
}
