package dev.drover.cli.configuration;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.drover.executor.process.ProgramRunner.ProgramResult;
import dev.drover.executor.process.ProgramRunner.ProgramResult.EndKind;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

class ClusterStartCommandTest {
  private static final String SITE =
      """
      cluster: pair
      node: a
      role: member
      members:
        a: {addresses: ["192.0.2.1:7800"]}
        b: {addresses: ["192.0.2.2:7800"]}
      tls: {authority: a.pem, certificate: b.pem, key: c.key}
      """;

  @TempDir private Path folder;
  private final List<String> programs = new ArrayList<>();

  private String run(int systemctlExitCode, String... words) throws IOException {
    Path site = Files.writeString(folder.resolve("site.yaml"), SITE);
    StringWriter out = new StringWriter();
    PrintWriter writer = new PrintWriter(out);
    ClusterStartCommand command =
        new ClusterStartCommand((program, whenEnded) -> {
          programs.add(String.join(" ", program.command()));
          whenEnded.accept(
              new ProgramResult(
                  EndKind.EXITED, systemctlExitCode, "", "no such unit\n", Duration.ZERO));
          return () -> {};
        });
    List<String> arguments = new ArrayList<>(List.of(words));
    arguments.addAll(List.of("--site", site.toString()));
    int exitCode =
        new CommandLine(command)
            .setOut(writer)
            .setErr(writer)
            .execute(arguments.toArray(String[]::new));
    return exitCode + "\n" + out;
  }

  @Test
  void systemdStartsOnlyThisMachine() throws IOException {
    assertEquals("0\nstarted a\n", run(0));
    assertEquals(
        """
        1
        started a
        error: cannot start Drover on other machines
        hint: start it there:
          ssh root@192.0.2.2 systemctl start drover
        """,
        run(0, "--all"));
    assertEquals(
        List.of("/usr/bin/systemctl start drover", "/usr/bin/systemctl start drover"), programs);
  }

  @Test
  void failureIsExplained() throws IOException {
    assertEquals(
        """
        1
        error: systemd failed to start `drover.service`: no such unit
        hint: see `journalctl -u drover` for the reason; without systemd, run `drover daemon`
        """,
        run(5, "a"));
  }
}
