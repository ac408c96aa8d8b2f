package dev.drover.lab;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.drover.levels.TestLevel;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Tests with a real systemd that a broken backup is noticed, and a healthy one is not reported. */
class ExaminationsLabTest {
  @Test
  @Timeout(45 * 60)
  @Tag(TestLevel.LAB)
  void brokenBackupIsNoticed() throws Exception {
    assumeTrue(System.getProperty("drover.lab") != null, "not asked for with -Ddrover.lab");
    LabProgram.Result result = LabProgram.run(Map.of(), "examinations");
    LabProgram.skipIfLabCannotRun(result);
    assertThat(result.exitCode()).as(result.output()).isZero();
  }
}
