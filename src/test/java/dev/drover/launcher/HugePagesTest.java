package dev.drover.launcher;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.executor.process.TimeLimitedProgram;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Java warns on standard output if it is asked for huge pages that the kernel does not offer. */
class HugePagesTest {
  private static final String OPTION = "-XX:+UseTransparentHugePages";

  @TempDir Path folder;

  @ParameterizedTest
  @ValueSource(strings = {"simulate", "simulate --profile", "explore large.yaml", "policy apply"})
  void commandAsksForHugePagesOnlyIfTheKernelOffersThem(String command) throws Exception {
    Files.writeString(folder.resolve("large.yaml"), "- primitive: web\n".repeat(30));
    assertThat(javaOptions(command)).doesNotContain(OPTION);

    setModes("always madvise [never]");
    assertThat(javaOptions(command)).doesNotContain(OPTION);

    setModes("always [madvise] never");
    assertThat(javaOptions(command)).contains(OPTION);
  }

  /** The kernel may stall a process while it assembles a huge page. */
  @Test
  void daemonNeverAsksForHugePages() throws Exception {
    setModes("always [madvise] never");

    assertThat(javaOptions("daemon")).doesNotContain(OPTION);
  }

  private void setModes(String modes) throws Exception {
    Files.writeString(folder.resolve("modes"), modes + "\n");
  }

  private String javaOptions(String command) throws Exception {
    String script =
        """
        cache=/nonexistent no_spawn_helper= version=25
        . packaging/launcher.sh
        cd "$0"
        huge_page_modes=modes
        choose_options $1
        echo "$options"
        """;
    TimeLimitedProgram.Result result =
        TimeLimitedProgram.run(
            List.of("sh", "-euc", script, folder.toString(), command),
            new byte[0],
            Duration.ofMinutes(1));
    assertThat(result.exitCode()).as(result.output()).isZero();
    return result.output();
  }
}
