package dev.drover.daemon.simulation.reverts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import dev.drover.levels.TestLevel;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

class RevertTest {
  @Test
  void everyRevertNamesAnExistingTest() throws IOException {
    assertThat(Revert.files()).isNotEmpty();
    for (Path file : Revert.files()) {
      assertThatCode(Revert.read(file).test()::requireExists)
          .as(file.toString())
          .doesNotThrowAnyException();
    }
  }

  @Test
  @Tag(TestLevel.REAL)
  void outdatedPatchFailsTheCheckAlthoughAnotherIsDetected(@TempDir Path directory)
      throws IOException {
    Path current = Revert.files().get(0);
    String ofMovedFile = Files.readString(current).replace("+++ b/src/", "+++ b/moved/");
    Path outdated = Files.writeString(directory.resolve("outdated.patch"), ofMovedFile);
    StringWriter output = new StringWriter();

    int exitCode =
        new CommandLine(new RevertCheck())
            .setOut(new PrintWriter(output))
            .execute(current.toString(), outdated.toString());

    assertThat(output.toString()).contains("2 reverts, 1 detected, 1 outdated");
    assertThat(exitCode).isEqualTo(1);
  }
}
