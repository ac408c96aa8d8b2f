package dev.drover.launcher;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.executor.process.TimeLimitedProgram;
import dev.drover.levels.TestLevel;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests the starters of a checkout and of an installation with a fake Java that records its
 * arguments.
 */
@Tag(TestLevel.REAL)
class LauncherTest {
  private static final String DAEMON_CLASS = "dev/drover/daemon/NodeRuntime";
  private static final String LOG_CLASS = "org/apache/ratis/server/RaftServer";
  private static final String RULE_CLASS = "org/drools/core/WorkingMemory";

  private static final String FAKE_JAVA =
      """
      #!/bin/sh
      echo "$*" >>"${0%/bin/java}/calls"
      for argument; do
        case $argument in
          -Xshare:dump) [ ! -e "${0%/bin/java}/interruption" ] || . "${0%/bin/java}/interruption" ;;
          *Training) [ ! -e "${0%/bin/java}/broken-${argument##*.}" ] || exit 1 ;;
          -version) echo 'openjdk version "VERSION"' >&2; exit 0 ;;
          -XX:DumpLoadedClassList=*) echo CLASSES | tr ' ' '\\n' >"${argument#*=}" ;;
          -XX:SharedClassListFile=*) list=${argument#*=} ;;
          -XX:SharedArchiveFile=*/role.jsa) cp "$list" "${argument#*=}" ;;
          -XX:SharedArchiveFile=*.part | -XX:AOTCacheOutput=*) [ -e "${0%/bin/java}/broken" ] || echo classes >"${argument#*=}" ;;
        esac
      done
      """
          .replace("CLASSES", String.join(" ", DAEMON_CLASS, LOG_CLASS, RULE_CLASS));

  @TempDir private Path temp;
  private Path home;
  private Path javaHome;

  @BeforeEach
  void install() throws IOException {
    home = Files.createDirectories(temp.resolve("home"));
    install(Path.of("drover"), home.resolve("drover"));
    Files.createDirectories(home.resolve("packaging"));
    install(Path.of("packaging/launcher.sh"), home.resolve("packaging/launcher.sh"));
    install(Path.of("packaging/training.sh"), home.resolve("packaging/training.sh"));
    Files.createDirectories(home.resolve("src/main"));
    Files.createDirectories(home.resolve("target"));
    Files.writeString(home.resolve("pom.xml"), "");
    Instant old = Instant.parse("2026-01-01T00:00:00Z");
    Files.setLastModifiedTime(home.resolve("pom.xml"), FileTime.from(old));
    Files.setLastModifiedTime(home.resolve("src/main"), FileTime.from(old));
    createJar(old.plusSeconds(60));
    javaHome = temp.resolve("java");
    createFakeJava("17.0.1");
  }

  @Test
  void firstStartCreatesAnArchiveThatLaterStartsUse() throws Exception {
    assertThat(start("rules")).startsWith("drover: preparing for quick starts").hasLineCount(1);
    assertEquals("", start("rules"));
    assertTrue(Files.exists(archive()));
    assertEquals(1, archiveAttempts());
    start("rules");
    assertEquals(1, archiveAttempts());
    assertTrue(lastCall().contains("-XX:SharedArchiveFile=" + archive()), lastCall());
    assertTrue(lastCall().endsWith("drover.jar rules"), lastCall());
  }

  @Test
  void anotherTimeZoneKeepsTheArchive() throws Exception {
    start(Path.of("env"), "TZ=UTC0", home + "/drover", "rules");
    start(Path.of("env"), "TZ=EST5", home + "/drover", "rules");

    assertEquals(1, archiveAttempts());
  }

  @ParameterizedTest
  @ValueSource(strings = {"kill -KILL $PPID; exit 1", "kill -TERM $$"})
  void interruptedRebuildKeepsTheOldArchiveAndIsRepeated(String interruption) throws Exception {
    start("rules");
    createJar(Instant.now().plusSeconds(60));
    Path script = Files.writeString(javaHome.resolve("interruption"), interruption);
    start("rules");
    assertThat(archive()).exists();

    Files.delete(script);
    start("rules");
    start("rules");
    assertEquals(3, archiveAttempts());
  }

  @Test
  void newJarGetsNewArchive() throws Exception {
    start("rules");
    createJar(Instant.now().plusSeconds(60));
    start("rules");
    assertEquals(2, archiveAttempts());
  }

  @Test
  void doesNotRetryAFailedArchiveAtEveryStart() throws Exception {
    Files.writeString(javaHome.resolve("broken"), "");
    start("rules");
    int attempts = archiveAttempts();
    assertTrue(attempts > 0);
    start("rules");
    assertEquals(attempts, archiveAttempts());
    assertFalse(lastCall().contains("SharedArchiveFile"), lastCall());
  }

  @Test
  void longRunsUseTheOptimizingCompiler() throws Exception {
    start("simulate", "a.xml");
    assertTrue(lastCall().startsWith("-XX:TieredStopAtLevel=1 "), lastCall());
    start("simulate", "--output-dir", "out", "a.xml");
    assertFalse(lastCall().contains("TieredStopAtLevel"), lastCall());
  }

  @Test
  void onlyALargeClusterIsExploredWithTheOptimizingCompiler() throws Exception {
    Path file = javaHome.resolve("cluster");
    for (String line : List.of("- primitive: web\n", "<primitive id='web'>\n</primitive>\n")) {
      start("explore", "--strict", Files.writeString(file, line.repeat(29)).toString());
      assertThat(lastCall()).contains("TieredStopAtLevel");
      start("explore", "--strict", Files.writeString(file, line.repeat(30)).toString());
      assertThat(lastCall()).doesNotContain("TieredStopAtLevel");
    }
  }

  @Test
  void severalFaultsAreExploredWithTheOptimizingCompilerAndAllWithASmallYoungGeneration()
      throws Exception {
    start("explore", "--faults", "1", "a.yaml");
    assertThat(lastCall()).contains("TieredStopAtLevel").contains("-Xmn");
    start("explore", "--faults", "2", "a.yaml");
    assertThat(lastCall()).doesNotContain("TieredStopAtLevel").contains("-Xmn");
    start("explore", "a.yaml", "--faults=10");
    assertThat(lastCall()).doesNotContain("TieredStopAtLevel");
  }

  @Test
  void daemonsHaveASmallHeapAndExitWhenMemoryRunsOut() throws Exception {
    for (String node : List.of("daemon", "witness", "agent")) {
      start(node, "--site", "a.yaml");
      assertTrue(lastCall().contains("-Xmx512m "), lastCall());
      assertTrue(lastCall().contains("-XX:+ExitOnOutOfMemoryError "), lastCall());
    }
  }

  @Test
  void onlyCommandsMapTheArchiveAtAFixedAddress() throws Exception {
    start("resource", "enable", "web");
    assertThat(lastCall()).contains("-XX:ArchiveRelocationMode=0");
    for (String server : List.of("daemon", "witness", "worker", "agent", "demo", "console")) {
      start(server);
      assertThat(lastCall()).doesNotContain("ArchiveRelocationMode");
    }
  }

  @Test
  void statusMayRememberItsRouteBesideTheArchive() throws Exception {
    start("status", "--check");
    assertThat(lastCall())
        .contains("-Ddrover.cache=" + archive().getParent() + " ")
        .endsWith("drover.jar dev.drover.cli.Drover status --check");
    start("status", "--full");
    assertThat(lastCall()).endsWith("drover.jar status --full");
  }

  @Test
  void daemonsIgnoreControlGroups() throws Exception {
    for (String node : List.of("daemon", "witness", "agent", "demo")) {
      start(node);
      assertTrue(lastCall().contains("-XX:-UseContainerSupport "), lastCall());
    }
  }

  /** Otherwise its node would be fenced while the archive is created. */
  @Test
  void daemonsStartAtOnceWithoutAnArchive() throws Exception {
    start("daemon");
    assertEquals(0, archiveAttempts());
    start("status");
    start("daemon");
    assertTrue(lastCall().contains("-XX:SharedArchiveFile=" + archive()), lastCall());
  }

  @Test
  void fullTrainingGivesDaemonsAnArchiveOfTheirOwn() throws Exception {
    start("status");
    assertEquals("", trainFully());
    assertEquals("", trainFully());

    assertThat(trainings())
        .containsExactly("ClassArchiveTraining", "EditTraining", "DaemonTraining");
    assertThat(home.resolve("target")).isDirectoryNotContaining("glob:**/training.*");
    start("status");
    assertThat(lastCall()).contains("-XX:SharedArchiveFile=" + archive());
    start("daemon");
    assertThat(lastCall())
        .contains("-XX:SharedArchiveFile=" + archive().resolveSibling("daemon.jsa"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"17.0.1", "25"})
  void witnessAndWorkerGetOnlyTheClassesThatTheyNeed(String version) throws Exception {
    createFakeJava(version);
    trainFully();
    Path witness = Files.writeString(temp.resolve("witness.yaml"), "role: witness\n");
    Path member =
        Files.writeString(temp.resolve("member.yaml"), "role: member\nmembers:\n- role: witness\n");

    start("daemon", "--site", member.toString());
    assertThat(lastCall()).contains("daemon.jsa");
    start("daemon", "--site", witness.toString());
    assertThat(archivedClasses()).containsExactly(LOG_CLASS);
    start("daemon", "--site=" + witness);
    assertThat(archivedClasses()).containsExactly(LOG_CLASS);
    start(Path.of("env"), "DROVER_SITE=" + witness, home + "/drover", "daemon");
    assertThat(archivedClasses()).containsExactly(LOG_CLASS);
    start("worker");
    assertThat(archivedClasses()).containsExactly(DAEMON_CLASS);
  }

  /** Returns the classes in the archive of the last start. */
  private List<String> archivedClasses() throws IOException {
    return Files.readAllLines(
        Path.of(lastCall().replaceFirst(".*-XX:SharedArchiveFile=(\\S+).*", "$1")));
  }

  @Test
  void outdatedArchiveOfDaemonsGivesWayToThatOfCommands() throws Exception {
    trainFully();
    createJar(Instant.now().plusSeconds(60));

    start("status");

    for (String node : List.of("daemon", "worker")) {
      start(node);
      assertThat(lastCall()).contains("-XX:SharedArchiveFile=" + archive());
    }
  }

  @Test
  void failedTrainingLeavesTheShortOneAndRunsTheCommand() throws Exception {
    Files.writeString(javaHome.resolve("broken-EditTraining"), "");
    Files.writeString(javaHome.resolve("broken-DaemonTraining"), "");

    assertEquals("", trainFully());

    assertThat(lastCall()).endsWith("drover.jar --version");
    assertThat(home.resolve("target")).isDirectoryNotContaining("glob:**/training.*");
    start("daemon");
    assertThat(lastCall()).contains("-XX:SharedArchiveFile=" + archive());
  }

  private String trainFully() throws Exception {
    return start(Path.of("env"), "DROVER_TRAINING=full", home + "/drover", "--version");
  }

  private List<String> trainings() throws IOException {
    return javaCalls().stream()
        .filter(call -> call.contains("Training "))
        .map(call -> call.replaceFirst(".*\\.(\\w+Training) .*", "$1"))
        .toList();
  }

  /** DRBD suspends all writes until its handler has answered. */
  @Test
  void handlersOfDrbdStartAtOnceWithAnOutdatedArchive() throws Exception {
    start("status");
    createFakeJava("17.0.2");
    start("drbd", "fence-peer");
    assertEquals(1, archiveAttempts());
    assertTrue(lastCall().endsWith("drover.jar drbd fence-peer"), lastCall());
  }

  @Test
  void commandWithoutEnvironmentUsesTheJavaOfTheService() throws Exception {
    Path installed = Files.createDirectories(temp.resolve("installed/lib")).getParent();
    String launcher =
        Files.readString(Path.of("packaging/drover")).replace(" /etc/", " " + temp + "/");
    install(Files.writeString(temp.resolve("text"), launcher), installed.resolve("drover"));
    install(Path.of("packaging/launcher.sh"), installed.resolve("lib/launcher.sh"));
    Path first = Files.createDirectory(temp.resolve("sysconfig")).resolve("drover");
    Path second = Files.createDirectory(temp.resolve("default")).resolve("drover");
    Files.writeString(first, "JAVA_HOME=/replaced\n");
    List<String> handler =
        List.of("env", "-i", "HOME=/", "PATH=/usr/bin:/bin", installed + "/drover", "drbd");

    for (String form :
        List.of("JAVA_HOME=%s\n#JAVA_HOME=/a\n", " JAVA_HOME=\"%s\" ", "JAVA_HOME='%s'")) {
      Files.deleteIfExists(javaHome.resolve("calls"));
      Files.writeString(second, "OTHER=$(exit 1) (\n" + form.formatted(javaHome));
      assertEquals(
          "", TimeLimitedProgram.run(handler, new byte[0], Duration.ofMinutes(1)).output());
      assertTrue(lastCall().endsWith("drover.jar drbd"), lastCall());
    }

    Files.writeString(second, "JAVA_HOME=/overridden\n");
    start(installed.resolve("drover"), "events");
    assertTrue(lastCall().endsWith("drover.jar events"), lastCall());
  }

  @Test
  void newJavaGetsNewArchive() throws Exception {
    start("rules");
    createFakeJava("17.0.2");
    start("rules");
    assertEquals(2, archiveAttempts());
  }

  @Test
  void recentJavaCreatesAnArchiveWithLinkedClasses() throws Exception {
    createFakeJava("25");
    start("rules");
    assertEquals(0, archiveAttempts());
    assertTrue(javaCalls().stream().anyMatch(call -> call.contains("-XX:AOTCacheOutput=")));
    assertTrue(lastCall().contains("-XX:SharedArchiveFile=" + archive()), lastCall());
  }

  @Test
  void optionsFollowTheVersionOfJava() throws Exception {
    String permissions = "--enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow";
    start("daemon");
    assertThat(lastCall()).contains("launchMechanism=VFORK").doesNotContain(permissions);
    createFakeJava("25");
    start("daemon");
    assertThat(lastCall()).contains("ForkJoinPool.common.parallelism=8");
    start("demo");
    assertThat(lastCall()).contains("launchMechanism=FORK", permissions);
    assertThat(javaCalls())
        .filteredOn(call -> call.contains("AOTCacheOutput"))
        .singleElement()
        .asString()
        .contains(permissions);
  }

  @Test
  void installationNeedsNoSources() throws Exception {
    Path installed = Files.createDirectories(temp.resolve("installed"));
    install(Path.of("packaging/drover"), installed.resolve("drover"));
    Files.createDirectories(installed.resolve("lib"));
    install(Path.of("packaging/launcher.sh"), installed.resolve("lib/launcher.sh"));
    Files.writeString(installed.resolve("drover.jar"), "");
    Path link = Files.createSymbolicLink(temp.resolve("link"), installed.resolve("drover"));
    assertEquals("", start(link, "rules"));
    assertEquals(0, archiveAttempts());
    assertTrue(
        lastCall().endsWith("-jar " + installed.toRealPath() + "/drover.jar rules"), lastCall());

    Files.createDirectory(installed.resolve("cache"));
    start(link, "rules");
    assertEquals(1, archiveAttempts());
    assertTrue(Files.exists(installed.resolve("cache/drover.jsa")));
  }

  @Test
  void ignoresAJavaThatIsTooOld() throws Exception {
    createFakeJava("11.0.2");
    start("rules");
    assertEquals(List.of("-version"), javaCalls());
  }

  /** On RHEL 8 and 9, installing the default Java points {@code /usr/bin/java} to an older one. */
  @Test
  void searchesAgainOnlyIfTheRememberedJavaLeadsElsewhere() throws Exception {
    Path alternative = Files.createDirectory(temp.resolve("path")).resolve("java");
    Files.createSymbolicLink(alternative, javaHome.resolve("bin/java"));
    assertEquals(alternative + " 17", findJava(alternative.getParent()));
    assertEquals(alternative + " 17", findJava(temp.resolve("nowhere")));
    createFakeJava("25");
    assertEquals(alternative + " 25", findJava(alternative.getParent()));

    javaHome = temp.resolve("old-java");
    createFakeJava("1.8.0_402");
    Files.delete(alternative);
    Files.createSymbolicLink(alternative, javaHome.resolve("bin/java"));
    assertThat(findJava(alternative.getParent())).doesNotStartWith(alternative.toString());
  }

  /** Returns the launcher's Java and its version, with a directory at the front of the path. */
  private String findJava(Path folder) throws Exception {
    String script =
        "unset JAVA_HOME; PATH=$1:$PATH cache=$2; . packaging/launcher.sh; find_java; echo \"$java $version\"";
    return TimeLimitedProgram.run(
            List.of("sh", "-c", script, "sh", folder.toString(), temp.toString()),
            new byte[0],
            Duration.ofMinutes(1))
        .output();
  }

  @Test
  void errorsHaveTheFormOfDroversOwn() throws Exception {
    Files.delete(home.resolve("target/drover.jar"));

    assertEquals(
        """
        error: %s/bin/java has no compiler, which is needed to build Drover
        hint: run `apt-get install default-jdk-headless` (Debian)
        """
            .formatted(javaHome),
        start("rules"));
  }

  private String start(String... arguments) throws Exception {
    return start(home.resolve("drover"), arguments);
  }

  private String start(Path program, String... arguments) throws Exception {
    List<String> command = new ArrayList<>(List.of(program.toString()));
    command.addAll(List.of(arguments));
    ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
    builder.environment().put("JAVA_HOME", javaHome.toString());
    builder.environment().remove("DROVER_JAVA_OPTIONS");
    Process process = builder.start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertTrue(process.waitFor(60, TimeUnit.SECONDS), output);
    return output;
  }

  private Path archive() throws IOException {
    return home.toRealPath().resolve("target/drover.jsa");
  }

  private List<String> javaCalls() throws IOException {
    return Files.readAllLines(javaHome.resolve("calls"));
  }

  private int archiveAttempts() throws IOException {
    return (int) javaCalls().stream().filter(call -> call.contains("-Xshare:dump")).count();
  }

  private String lastCall() throws IOException {
    return javaCalls().get(javaCalls().size() - 1);
  }

  private void createJar(Instant time) throws IOException {
    Path jar = home.resolve("target/drover.jar");
    Files.writeString(jar, "");
    Files.setLastModifiedTime(jar, FileTime.from(time));
  }

  private void createFakeJava(String version) throws IOException {
    Path program = Files.createDirectories(javaHome.resolve("bin")).resolve("java");
    Path text = Files.writeString(javaHome.resolve("text"), FAKE_JAVA.replace("VERSION", version));
    install(text, program);
  }

  /**
   * Copies a file in a process of its own. If this process wrote the file, a program started by
   * another test could inherit the open file, which prevents running it.
   */
  private static void install(Path from, Path to) throws IOException {
    Process install =
        new ProcessBuilder("install", "-m", "755", from.toString(), to.toString()).start();
    assertEquals(0, install.onExit().join().exitValue());
  }
}
