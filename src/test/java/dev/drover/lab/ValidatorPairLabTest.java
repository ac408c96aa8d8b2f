package dev.drover.lab;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.drover.lab.LabProgram.Result;
import dev.drover.levels.TestLevel;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Tests that the validator pair acts on two nodes of the lab as the simulator shows. This takes
 * minutes, so it only runs with {@code -Ddrover.lab}.
 */
class ValidatorPairLabTest {
  private static final String SYSTEM_PROPERTY = "drover.lab";

  @Test
  @Timeout(40 * 60)
  @Tag(TestLevel.LAB)
  void liveClusterActsAsSimulated() throws Exception {
    boolean isRequested = System.getProperty(SYSTEM_PROPERTY) != null;
    if (!isRequested) {
      System.out.println(
          "the pair in the lab is skipped: it takes minutes; -D" + SYSTEM_PROPERTY + " runs it");
    }
    assumeTrue(isRequested, "not asked for with -D" + SYSTEM_PROPERTY);
    Result result = LabProgram.run(Map.of(), "validator-pair");
    LabProgram.skipIfLabCannotRun(result);
    System.out.println(result.output());
    assertEquals(0, result.exitCode(), result.output());
    assertTrue(result.output().contains("the_repaired_one_returns: the same"), result.output());
  }

  @Test
  @Timeout(30 * 60)
  @Tag(TestLevel.LAB)
  void dockerStartsNoGuardedValidatorAfterAPowerLoss() throws Exception {
    assumeTrue(
        System.getProperty(SYSTEM_PROPERTY) != null, "not asked for with -D" + SYSTEM_PROPERTY);
    Result result = LabProgram.run(Map.of(), "validator-pair", "--containers");
    LabProgram.skipIfLabCannotRun(result);
    assertEquals(0, result.exitCode(), result.output());
  }

  @Test
  @Tag(TestLevel.REAL)
  void rejectsAnUnknownOption() throws Exception {
    Result result = LabProgram.run(Map.of(), "validator-pair", "--earthquake");
    assertEquals(64, result.exitCode(), result.output());
    assertTrue(result.output().contains("`--earthquake` is not known"), result.output());
  }
}
