package dev.drover.packaging;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.drover.executor.process.TimeLimitedProgram;
import dev.drover.executor.process.TimeLimitedProgram.Result;
import dev.drover.levels.TestLevel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests {@code .ci/check-agreement} with a stand-in for the comparison with Pacemaker. */
@Tag(TestLevel.REAL)
class AgreementCheckTest {
  @TempDir private Path folder;

  @BeforeEach
  void install() throws Exception {
    assumeTrue(shell("command -v python3").exitCode() == 0, "no python3");
    Files.copy(Path.of(".ci/check-agreement"), folder.resolve("check-agreement"));
    Files.writeString(folder.resolve("agreement-floor.json"), "{\"place\": 2, \"exact\": 1}");
  }

  @Test
  void passesAtTheFloor() throws Exception {
    Result result = check("echo '{\"a\": [\"place\", \"exact\"], \"b\": [\"place\"]}' >\"$5\"");
    assertEquals(new Result(true, 0, ""), result);
  }

  @Test
  void failsIfOneLevelFalls() throws Exception {
    Result result = check("echo '{\"a\": [\"place\", \"exact\"], \"b\": [\"exact\"]}' >\"$5\"");
    assertEquals(1, result.exitCode());
    assertTrue(result.output().contains("place: 1 cases agree"), result.output());
  }

  @ParameterizedTest
  @ValueSource(strings = {"exit 2", "exit 0", "echo '{' >\"$5\""})
  void failsIfTheComparisonGivesNoResults(String comparison) throws Exception {
    Result result = check(comparison);
    assertEquals(1, result.exitCode());
    assertTrue(result.output().contains("could not be completed"), result.output());
  }

  private Result check(String comparison) throws Exception {
    Files.writeString(folder.resolve("script"), "#!/bin/sh\n" + comparison + "\n");
    return shell("cd \"$1\" && install script run && python3 check-agreement .");
  }

  private Result shell(String script) throws Exception {
    return TimeLimitedProgram.run(
        List.of("sh", "-c", script, "sh", folder.toString()), new byte[0], Duration.ofMinutes(1));
  }
}
