package dev.drover.cli.training;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.daemon.core.DaemonLogger;
import dev.drover.levels.TestLevel;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An installation ignores a failed training, so only these tests notice one. */
@Tag(TestLevel.REAL)
class TrainingTest {

  @TempDir private Path folder;

  @Test
  void daemonsGoThroughAFailover() throws Exception {
    StringWriter log = new StringWriter();

    DaemonTraining.train(folder, new DaemonLogger(new PrintWriter(log)));

    assertThat(log.toString()).contains("a: lost", "service on b: start");
  }

  @Test
  void policyIsCompiledAndTried() throws Exception {
    assertThat(EditTraining.train(folder)).isTrue();
  }
}
