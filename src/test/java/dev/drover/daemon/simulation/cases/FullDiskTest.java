package dev.drover.daemon.simulation.cases;

import static dev.drover.daemon.simulation.cases.IconPair.READY;
import static dev.drover.daemon.simulation.cases.IconPair.STARTER;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.drover.daemon.simulation.Step.Kind;
import dev.drover.executor.signer.FreeSpace;
import dev.drover.format.InputException;
import dev.drover.levels.TestLevel;
import dev.drover.model.fact.ExaminationKind;
import dev.drover.model.plan.ExaminationResult;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Fills the disk of a validator, which then votes without a record. */
@Tag(TestLevel.SWEEPS)
class FullDiskTest {
  private static final Duration PAUSE = Duration.ofSeconds(10);

  /** Returns what resumes the chain. */
  private static Runnable crashDuringAHalt(IconPair pair) {
    pair.cluster.runFor(PAUSE);
    Runnable resume = pair.cluster.begin(Kind.HALT_CHAIN, pair.active);
    pair.cluster.runFor(PAUSE);
    pair.cluster.machine(pair.active).services.kill("validator");
    pair.cluster.runFor(Duration.ofMinutes(2));
    return resume;
  }

  @Test
  void signerThatFailsOnAFullDiskWaitsForANewBlock() throws InputException {
    try (IconPair pair = new IconPair(STARTER.text())) {
      pair.databaseOn(pair.active).isFull = true;

      Runnable resume = crashDuringAHalt(pair);

      assertThat(pair.signs(pair.active) || pair.signs(pair.backup)).isFalse();
      assertThat(pair.status()).contains("or its votes on a full disk");
      assertThat(pair.cluster.events()).contains("may have voted without a record");

      pair.databaseOn(pair.active).isFull = false;
      resume.run();
      pair.cluster.await("a node signs", () -> pair.signs(pair.active) || pair.signs(pair.backup));
    }
  }

  @Test
  void withoutItsDataDirectoryItVotesTwice() throws InputException {
    String text = STARTER.text().replaceFirst("x-drover-data-directory: .*", "");
    try (IconPair pair = new IconPair(text)) {
      pair.databaseOn(pair.active).isFull = true;

      assertThatThrownBy(() -> crashDuringAHalt(pair)).hasMessageContaining("signed-once");
    }
  }

  @Test
  void fullDiskOfTheBackupDoesNotDelayARestart() throws InputException {
    try (IconPair pair = new IconPair(STARTER.text())) {
      pair.databaseOn(pair.backup).isFull = true;

      crashDuringAHalt(pair);

      assertThat(pair.signs(pair.active)).isTrue();
    }
  }

  @Test
  void littleSpaceIsAProblemAndMovesNothing() throws InputException {
    ExaminationResult low = new FreeSpace(Path.of("/var/lib/goloop"), 1L << 40, 1L << 20).examine();
    try (IconPair pair = new IconPair(STARTER.text())) {
      long stops = pair.cluster.countCalls("stop");

      pair.examineWith(pair.active, ExaminationKind.SPACE, low);
      assertThat(pair.status()).contains(pair.active + " lacks space for validator", READY);

      pair.examineWith(pair.backup, ExaminationKind.SPACE, low);
      assertThat(pair.status()).doesNotContain(READY);
      assertThat(pair.switchOver().text()).contains("less than 1000 MB are free");
      assertThat(pair.cluster.countCalls("stop")).isEqualTo(stops);
    }
  }
}
