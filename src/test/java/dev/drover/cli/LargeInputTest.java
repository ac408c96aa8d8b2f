package dev.drover.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.cli.common.JavaProgram;
import dev.drover.levels.TestLevel;
import dev.drover.loading.DefaultScheduler;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Gives very large files to a process with a small heap. */
@Tag(TestLevel.REAL)
class LargeInputTest {
  @TempDir Path folder;

  private record Outcome(int exitCode, String errors) {}

  private Outcome run(String command, String subcommand, String text) throws Exception {
    Path file = Files.writeString(folder.resolve("cluster"), text);
    Path errors = folder.resolve("errors");
    Process process =
        new ProcessBuilder(
                JavaProgram.find(),
                "-Xmx64m",
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-Ddrover.home=" + DefaultScheduler.installationFolder(),
                "-cp",
                System.getProperty("java.class.path"),
                Drover.class.getName(),
                command,
                subcommand,
                file.toString())
            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
            .redirectError(errors.toFile())
            .start();
    try {
      assertThat(process.waitFor(10, TimeUnit.MINUTES)).isTrue();
      return new Outcome(process.exitValue(), Files.readString(errors));
    } finally {
      process.destroyForcibly();
    }
  }

  private static String numbered(int count, String line) {
    return IntStream.range(0, count).mapToObj(line::formatted).collect(Collectors.joining("\n"));
  }

  @Test
  void warnsOnceAndThenReportsTheLackOfMemory() throws Exception {
    Outcome outcome =
        run(
            "cluster",
            "verify",
            "nodes: [a, b, c]\nresources:\n"
                + numbered(8000, "- {primitive: web%d, agent: 'systemd:web'}"));

    assertThat(outcome.errors())
        .containsOnlyOnce("warning: the configuration has 8,000 primitives")
        .contains("error: out of memory", "DROVER_JAVA_OPTIONS=-Xmx2g")
        .doesNotContain("internal error", "rule");
    assertThat(outcome.exitCode()).isEqualTo(70);
  }

  @Test
  void warnsOfALargeCibAndContinues() throws Exception {
    String cib =
        "<cib validate-with='pacemaker-3.9' admin_epoch='0' epoch='1' num_updates='0'><configuration><crm_config/><nodes><node id='1' uname='a'/></nodes><resources>%s</resources><constraints/></configuration><status/></cib>";

    Outcome outcome =
        run(
            "config",
            "convert",
            cib.formatted(numbered(2001, "<primitive id='web%d' class='systemd' type='web'/>")));

    assertThat(outcome.errors())
        .containsOnlyOnce("warning: the configuration has 2,001 primitives");
    assertThat(outcome.exitCode()).as(outcome.errors()).isZero();
  }
}
