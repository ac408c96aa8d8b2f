package dev.drover.launcher;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.drover.cli.common.JavaProgram;
import dev.drover.daemon.membership.TcpHostProbe;
import dev.drover.executor.process.LocalProgramRunner;
import dev.drover.executor.process.LocalProgramRunner.ProcessLimits;
import dev.drover.executor.process.ProgramRunner.Program;
import dev.drover.executor.process.ProgramRunner.ProgramResult;
import dev.drover.executor.process.TimeLimitedProgram;
import dev.drover.levels.TestLevel;
import dev.drover.transport.peer.Address;
import java.io.File;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a real Java, as the launcher starts it, can run agents. */
@Tag(TestLevel.REAL)
class DaemonEnvironmentTest {
  private static final String PARAMETER = "päss";
  private static final String SUCCESS = "exit 0: " + PARAMETER;

  /** Replaces Drover in the jar. Prints the parameter as an agent received it. */
  public static final class AgentCaller {
    private AgentCaller() {}

    /**
     * Calls an agent.
     *
     * @param arguments the command, and optionally a new helper that replaces Java's own first
     */
    public static void main(String[] arguments) throws IOException {
      if (System.getenv("PROBE") != null) {
        probeClosedPort();
        return;
      }
      if (System.getenv("UPDATE") != null) {
        findJavaAfterUpdate(Path.of(System.getenv("UPDATE")));
        return;
      }
      if (arguments.length > 1) {
        Path helper = Path.of(System.getProperty("java.home"), "lib/jspawnhelper");
        Path copy = Path.of(arguments[1]).resolveSibling("java").toRealPath();
        if (!helper.startsWith(copy)) {
          throw new IllegalStateException("not in the copy of Java: " + helper);
        }
        Files.move(Path.of(arguments[1]), helper, StandardCopyOption.REPLACE_EXISTING);
      }
      CompletableFuture<ProgramResult> ended = new CompletableFuture<>();
      try (LocalProgramRunner runner = new LocalProgramRunner(ProcessLimits.defaults(1))) {
        runner.start(
            new Program(
                System.getenv("AGENT") == null
                    ? List.of("/usr/bin/printenv", "OCF_RESKEY_password")
                    : List.of("/bin/sh", "-c", System.getenv("AGENT")),
                Map.of("PATH", Program.PATH, "OCF_RESKEY_password", PARAMETER),
                "",
                Duration.ofMinutes(1)),
            ended::complete);
        ProgramResult result = ended.join();
        String line = "exit " + result.exitCode() + ": " + result.output();
        line += result.endKind() == ProgramResult.EndKind.EXITED ? result.errorOutput() : "";
        System.out.write(line.getBytes(StandardCharsets.UTF_8));
        System.out.flush();
      }
    }

    /** Renames the copy of Java, first with its link pointed at the new name, and then without. */
    private static void findJavaAfterUpdate(Path folder) throws IOException {
      Path updated = Files.move(folder.resolve("java"), folder.resolve("updated"));
      Files.delete(folder.resolve("link"));
      Files.createSymbolicLink(folder.resolve("link"), updated);
      System.out.println(JavaProgram.find());
      Files.delete(folder.resolve("link"));
      try {
        JavaProgram.find();
      } catch (IllegalArgumentException removed) {
        System.out.println(removed.getMessage());
      }
      Files.move(updated, folder.resolve("java"));
    }

    private static void probeClosedPort() throws IOException {
      try (Socket closed = new Socket();
          TcpHostProbe probe = new TcpHostProbe()) {
        closed.bind(new InetSocketAddress("127.0.0.1", 0));
        Address address = new Address("127.0.0.1", closed.getLocalPort());
        System.out.println(
            probe.probe(address, Duration.ofSeconds(2)).join() + " " + System.getenv("LANGUAGE"));
      }
    }
  }

  @TempDir private Path folder;

  @BeforeEach
  void install() throws Exception {
    // The copy consists of links, except for the files by which Java finds its own directory.
    shell(
        """
        cp -rs "$2/." "$1/java"
        for file in bin/java lib/libjli.so lib/libjava.so lib/server/libjvm.so; do
          cp --remove-destination "$2/$file" "$1/java/$file"
        done
        install -m 755 /bin/false "$1/new-helper"
        install -m 755 packaging/drover "$1/drover"
        install -D packaging/launcher.sh "$1/lib/launcher.sh"
        """,
        Path.of(System.getProperty("java.home")).toRealPath().toString());
    Manifest manifest = new Manifest();
    manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
    manifest.getMainAttributes().put(Attributes.Name.MAIN_CLASS, AgentCaller.class.getName());
    manifest
        .getMainAttributes()
        .put(
            Attributes.Name.CLASS_PATH,
            Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .map(entry -> Path.of(entry).toUri().toString())
                .collect(Collectors.joining(" ")));
    new JarOutputStream(Files.newOutputStream(folder.resolve("drover.jar")), manifest).close();
  }

  /** JUnit would warn about each link that leaves the directory. */
  @AfterEach
  void removeLinks() throws Exception {
    shell("rm -rf \"$1/java\"");
  }

  @ParameterizedTest
  @ValueSource(strings = {"daemon", "witness", "agent"})
  void daemonRunsAgentsAfterAnUpdateOfJava(String command) throws Exception {
    assertEquals(SUCCESS, launch("LC_ALL=C.UTF-8 \"$1/drover\" " + command + " \"$1/new-helper\""));
  }

  /** Shows that the replaced helper has the effect of an update. */
  @Test
  void shortCommandRunsNoProgramAfterAnUpdateOfJava() throws Exception {
    assertEquals("exit -1:", launch("LC_ALL=C.UTF-8 \"$1/drover\" status \"$1/new-helper\""));
  }

  @ParameterizedTest
  @ValueSource(strings = {"daemon", "resource"})
  void agentsGetParametersUnchangedInAnAsciiLocale(String command) throws Exception {
    assertEquals(SUCCESS, launch("LC_ALL=C \"$1/drover\" " + command));
    assertEquals(SUCCESS, launch("LANG=xx_XX.UTF-8 \"$1/drover\" " + command));
  }

  /** The C library translates its messages if its catalogues are installed (libc-l10n). */
  @ParameterizedTest
  @CsvSource({"daemon, REFUSED null", "events, REFUSED de"})
  void recognizesARefusedConnectionInAnyLanguage(String command, String expected) throws Exception {
    assertEquals(expected, launch("PROBE=1 LANGUAGE=de LANG=C.UTF-8 \"$1/drover\" " + command));
  }

  @Test
  void daemonFindsJavaAfterAnUpdateHasRenamedItsDirectory() throws Exception {
    Files.createSymbolicLink(folder.resolve("link"), folder.resolve("java"));
    assertThat(launch("UPDATE=\"$1\" JAVA_HOME=\"$1/link\" \"$1/drover\" daemon"))
        .startsWith(folder + "/link/bin/java\n")
        .contains("/java/bin/java` was removed", "systemctl restart drover");
  }

  @Test
  void agentsInheritProxiesAndListedVariablesButDoNotRevealPasswords() throws Exception {
    String variables =
        "https_proxy=http://ha:hunter2@192.0.2.1 ALL_PROXY=ha:sesame@192.0.2.1 REGION=north OTHER=1"
            + " API_TOKEN=abcdef OCF_RESKEY_password=site"
            + " DROVER_AGENT_VARIABLES='REGION, API_TOKEN OCF_RESKEY_password UNSET'";
    String agent =
        "echo $https_proxy $REGION $OTHER $OCF_RESKEY_password; echo $https_proxy $ALL_PROXY $API_TOKEN >&2";
    assertEquals(
        "exit 0: http://ha:hunter2@192.0.2.1 north päss\nhttp://ha:***@192.0.2.1 ha:***@192.0.2.1 ***",
        launch(variables + " AGENT='" + agent + "' \"$1/drover\" daemon"));
  }

  @Test
  void findsAJavaThatPrintsANoticeBeforeItsVersion() throws Exception {
    assertEquals(
        SUCCESS, launch("JAVA_TOOL_OPTIONS=\"-Dnote='version \\\"8\\\"'\" \"$1/drover\" daemon"));
  }

  /** Returns the standard output of a command that runs with the copy of Java. */
  private String launch(String command) throws Exception {
    return shell(
        "env -i PATH=\"$PATH\" JAVA_HOME=\"$1/java\" "
            + command
            + " 2>\"$1/errors\" || { cat \"$1/errors\"; exit 1; }");
  }

  /** Runs a script whose first argument is the temporary directory. */
  private String shell(String script, String... arguments) throws Exception {
    List<String> command = new ArrayList<>(List.of("sh", "-ec", script, "sh", folder.toString()));
    command.addAll(List.of(arguments));
    TimeLimitedProgram.Result result =
        TimeLimitedProgram.run(command, new byte[0], Duration.ofMinutes(2));
    assertEquals(0, result.exitCode(), result.output());
    return result.output();
  }
}
