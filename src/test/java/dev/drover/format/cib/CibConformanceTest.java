package dev.drover.format.cib;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.format.InputException;
import dev.drover.levels.TestLevel;
import dev.drover.model.status.ClusterState;
import java.io.IOException;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/** Reads and writes each of Pacemaker's scheduler cases. */
@Tag(TestLevel.SWEEPS)
class CibConformanceTest {

  @TestFactory
  Stream<DynamicTest> readsAndWritesEveryCase() throws IOException {
    return ConformanceCases.inputs().stream()
        .map(file ->
            DynamicTest.dynamicTest(
                file.getFileName().toString(),
                () -> {
                  ClusterState state = TestCibFiles.read(file);
                  boolean nodes = !state.configuration().nodes().isEmpty();
                  assertTrue(
                      nodes || !state.configuration().resources().isEmpty(),
                      "something is configured");
                  assertReadsBack(state);
                }));
  }

  private static void assertReadsBack(ClusterState state) throws IOException, InputException {
    ClusterState copy = RoundTrip.of(state);
    assertEquals(state.status(), copy.status());
    if (!state.configuration().equals(copy.configuration())) {
      assertEquals(withoutIdNumbers(state), withoutIdNumbers(copy));
    }
  }

  /** Resources may share a set or an operation. Each gets a copy, whose id ends with a number. */
  private static String withoutIdNumbers(ClusterState state) {
    return state
        .configuration()
        .toString()
        .replaceAll("((?:SettingSet|OperationConfig)\\[id=[^,]*?)(-\\d+)+,", "$1,");
  }
}
