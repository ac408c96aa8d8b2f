package dev.drover.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.docs.ManualPage;
import dev.drover.docs.ManualPage.CodeBlock;
import dev.drover.executor.process.TimeLimitedProgram;
import dev.drover.executor.process.TimeLimitedProgram.Result;
import dev.drover.levels.TestLevel;
import dev.drover.policy.Sweeps;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs the commands in the README with the real launcher and jar. {@code DemoClusterIT} covers the
 * demo.
 */
@Execution(ExecutionMode.CONCURRENT)
@Tag(TestLevel.REAL)
final class ReadmeIT {
  private static final Path README = Path.of("README.md");
  private static final String PROMPT = "$ ";
  private static final String TEST_COMMAND = "mvn -B verify";
  private static final Pattern INLINE_COMMAND = Pattern.compile("`(\\./drover [^`]*)`");

  /** The commands of a code block, and the lines of output that it shows. */
  record Example(String commands, List<String> output) {}

  @TempDir private Path folder;

  /** Examples run in a copy of the project, which also contains the files that the README shows. */
  @BeforeEach
  void copyProject() throws Exception {
    Files.createSymbolicLink(folder.resolve("drover"), Path.of("drover").toAbsolutePath());
    Result copy = run(List.of("cp", "-r", "rules", "scenarios", "features", folder.toString()));
    assertEquals(0, copy.exitCode(), copy.output());
    for (CodeBlock block : ManualPage.read(README).codeBlocks()) {
      block.provideFileIn(folder);
    }
  }

  /** JUnit would warn about each link that leaves the directory. */
  @AfterEach
  void removeLinks() throws Exception {
    Files.delete(folder.resolve("drover"));
  }

  @ParameterizedTest
  @MethodSource("examples")
  void examplePrintsWhatTheReadmeShows(Example example) throws Exception {
    Result result = runInCopy(example.commands());
    boolean showsFailure = example.output().stream().anyMatch(line -> line.contains("FAIL"));
    assertEquals(showsFailure ? 1 : 0, result.exitCode(), result.output());
    String shown =
        example.output().stream()
            .map(line -> line.equals("…") ? "(?s:.*)" : Pattern.quote(withoutTimes(line) + "\n"))
            .collect(Collectors.joining());
    assertThat(withoutTimes(result.output()) + "\n").containsPattern("(?m)^" + shown + "\\s*\\z");
  }

  @ParameterizedTest
  @MethodSource("inlineCommands")
  void commandInTheTextSucceeds(String command) throws Exception {
    // `ScenariosTest` runs all scenarios and features, so `./drover test` repeats only a part.
    for (String directory : List.of("scenarios", "features")) {
      try (Stream<Path> files = Files.walk(Path.of(directory))) {
        Stream<Path> omitted = files.filter(each -> isTest(each) && !Sweeps.includes(each));
        // A directory without any test would be an error.
        for (Path file : omitted.sorted().skip(1).toList()) {
          Files.delete(folder.resolve(file));
        }
      }
    }
    Result result = runInCopy("DROVER_JAVA_OPTIONS=-Ddrover.home=. " + command);
    assertEquals(0, result.exitCode(), result.output());
    assertFalse(result.output().isEmpty());
  }

  @Test
  void firstScreenShowsHowToRunAndHowToTest() throws IOException {
    List<String> firstScreen = Files.readAllLines(README).subList(0, 25);
    assertTrue(firstScreen.stream().anyMatch(line -> line.startsWith("./drover simulate ")));
    assertTrue(firstScreen.stream().anyMatch(line -> line.startsWith(TEST_COMMAND)));
    assertThat(Files.readAllLines(Path.of(".ci/run"))).map(String::strip).contains(TEST_COMMAND);
  }

  @Test
  void commandsIncludeAllShippedTestsAndTheStrictCheck() throws IOException {
    assertThat(inlineCommands())
        .contains(
            "./drover test", "./drover cluster verify --strict scenarios/validator/cluster.yaml");
  }

  @Test
  void exampleThatIsNotInTheCurrentDirectoryGetsAHint() throws Exception {
    Result result = runInCopy("cd rules; ../drover simulate scenarios/haproxy/cluster.yaml");

    assertThat(result.output())
        .containsPattern("file not found\nhint: did you mean `/.*scenarios/haproxy/cluster.yaml`");
  }

  @Test
  void examplesAlsoWorkWithACib() throws Exception {
    Result result =
        runInCopy(
            """
            ./drover config convert scenarios/validator/cluster.yaml >cib.xml
            sed -i 's|scenarios/validator/cluster.yaml"|cib.xml"\\nAnd all members are up|' hot.feature
            ./drover explore cib.xml
            ./drover why validator --rules mine hot.feature
            ./drover test --rules mine hot.feature
            """);
    assertThat(result.output())
        .containsSubsequence("moves to node2", "validator runs on node2", "1 scenario passed");
  }

  /** If a block shows no output, the next block does. */
  static Stream<Example> examples() {
    List<Example> examples = new ArrayList<>();
    Iterator<CodeBlock> blocks = ManualPage.read(README).codeBlocks().iterator();
    while (blocks.hasNext()) {
      CodeBlock block = blocks.next();
      List<String> commands = new ArrayList<>();
      List<String> output = new ArrayList<>();
      for (String line : block.text().lines().toList()) {
        if (line.startsWith(PROMPT)) {
          commands.add(line.substring(PROMPT.length()));
        } else if (line.startsWith("./drover ")) {
          commands.add(line);
        } else if (!line.startsWith(TEST_COMMAND)) {
          output.add(line);
        }
      }
      if (!commands.isEmpty()) {
        examples.add(
            new Example(
                String.join("\n", commands),
                output.isEmpty() ? blocks.next().text().lines().toList() : output));
      }
    }
    return examples.stream();
  }

  static Stream<String> inlineCommands() throws IOException {
    return INLINE_COMMAND.matcher(Files.readString(README)).results().map(found -> found.group(1));
  }

  /** Masks the duration of a test run. Simulated times do not vary. */
  private static String withoutTimes(String text) {
    return text.replaceAll("passed \\([\\d.]+ s\\)", "passed (TIME)");
  }

  private Result runInCopy(String commands) throws Exception {
    String script =
        "cd \"$1\"; export XDG_CACHE_HOME=$1/cache XDG_STATE_HOME=$1/state\n" + commands;
    return run(List.of("sh", "-ec", script, "sh", folder.toString()));
  }

  private static Result run(List<String> command) throws Exception {
    return TimeLimitedProgram.run(command, new byte[0], Duration.ofMinutes(10));
  }

  private static boolean isTest(Path file) {
    return file.toString().matches("scenarios/.*\\.yaml|.*\\.feature")
        && !file.endsWith("cluster.yaml");
  }
}
