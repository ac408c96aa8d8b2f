package dev.drover.daemon.simulation.cases;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.daemon.simulation.Mix;
import dev.drover.daemon.simulation.SavedStory;
import dev.drover.daemon.simulation.Search;
import dev.drover.daemon.simulation.Shrinker;
import dev.drover.daemon.simulation.Step;
import dev.drover.daemon.simulation.Story;
import dev.drover.daemon.simulation.StoryGenerator;
import dev.drover.executor.process.TimeLimitedProgram;
import dev.drover.levels.TestLevel;
import dev.drover.policy.Sweeps;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

/**
 * Runs the stories that once broke a guarantee, the incidents of other systems, and fixed seeds.
 */
@Execution(ExecutionMode.CONCURRENT)
class SimulationTest {
  private static final int SEED_COUNT = 10;

  static List<Path> stories() throws IOException {
    return SavedStory.filesIn("incidents", "regressions");
  }

  static List<Path> storiesWithoutMarks() throws IOException {
    return SavedStory.filesIn("sweeps");
  }

  static LongStream seeds() {
    return LongStream.rangeClosed(1, Sweeps.seedCount(SEED_COUNT));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("stories")
  void storyKeepsAllGuarantees(Path file) throws IOException {
    SavedStory story = SavedStory.read(file);
    assertTrue(
        story.hasMarks(),
        file + " needs a line `reaches \"TEXT\"`; see docs/contributing/testing.md");
    assertFalse(story.hasKnownFault(), file + " must not expect a violation");

    SavedStory.Verdict verdict = story.run();

    assertEquals(Optional.empty(), verdict.violation(), file.toString());
    assertEquals(List.of(), verdict.misses(), "try `src/test/simulation/run reseed " + file + "`");
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("storiesWithoutMarks")
  @Tag(TestLevel.SWEEPS)
  void storyWithoutMarksKeepsAllGuarantees(Path file) throws IOException {
    assertEquals(Optional.empty(), SavedStory.read(file).story().run(line -> {}));
  }

  @Test
  void memberWithoutQuorumDemotesWhatItsLogHasAsUnpromoted() {
    List<String> trace = new ArrayList<>();
    Story story =
        Story.parse(
            """
            seed 1, members 2, workers 0, witness, promotable
            20s configure-for-good n1 base+no-quorum-policy=demote
            30s standby n1 for 10s
            60s block-replication n1 for 200s
            70s standby n2
            90s power-loss n2 for 100s
            90s power-loss q for 100s
            """);

    assertEquals(Optional.empty(), story.run(trace::add));
    assertTrue(
        trace.stream().anyMatch(line -> line.matches("10[0-3]\\.\\d+ n1: agent: demote db")));
  }

  @Test
  void witnessWithoutLogSendsNothingThatTheLeaderRejects() {
    List<String> trace = new ArrayList<>();
    Story story =
        Story.parse("seed 1, members 2, workers 0, witness\n30s block-replication q for 20s\n");

    assertEquals(Optional.empty(), story.run(trace::add));
    assertTrue(trace.stream().anyMatch(line -> line.contains("its log has not arrived")));
    assertEquals(List.of(), trace.stream().filter(line -> line.contains("may not send")).toList());
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void seedKeepsAllGuarantees(long seed) {
    assertEquals(
        Optional.empty(),
        StoryGenerator.generate(seed).run(StoryGenerator.LENGTH, line -> {}),
        "src/test/simulation/run --from " + seed);
  }

  @Test
  void seedWithRemoteNodesKeepsAllGuarantees() {
    assertEquals(
        Optional.empty(),
        StoryGenerator.generate(1, Set.of(Mix.REMOTE)).run(StoryGenerator.LENGTH, line -> {}),
        "src/test/simulation/run --mix remote --from 1");
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void seedWithForeignStartsKeepsAllGuarantees(long seed) {
    assertEquals(
        Optional.empty(),
        StoryGenerator.generate(seed, Set.of(Mix.FOREIGN)).run(StoryGenerator.LENGTH, line -> {}));
  }

  @Test
  void storyIsReadAsItIsWritten() {
    LongStream.rangeClosed(1, SEED_COUNT)
        .mapToObj(StoryGenerator::generate)
        .forEach(story -> assertEquals(story, Story.parse(story.toString())));
  }

  @Test
  void shrinkerKeepsOnlyWhatMatters() {
    Story story = StoryGenerator.generate(3);
    List<Step> needed = List.of(story.steps().get(0), story.steps().get(story.steps().size() - 1));

    assertTrue(story.steps().size() > needed.size());
    assertEquals(
        needed, Shrinker.shrink(story, candidate -> candidate.steps().containsAll(needed)).steps());
  }

  /** The order of hashed enums and of {@code Set.copyOf} differs between processes. */
  @Test
  @Tag(TestLevel.REAL)
  void anotherProcessHasTheSameTrace() throws Exception {
    int seeds = Sweeps.seedCount(3);
    List<String> arguments = List.of("--from=1", "--seeds=" + seeds, "--threads=1", "--digest");
    StringWriter here = new StringWriter();
    new CommandLine(new Search())
        .setOut(new PrintWriter(here))
        .execute(arguments.toArray(String[]::new));

    List<String> command =
        new ArrayList<>(
            List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                Search.class.getName()));
    command.addAll(arguments);
    TimeLimitedProgram.Result there =
        TimeLimitedProgram.run(command, new byte[0], Duration.ofMinutes(3L * seeds));

    assertEquals(seeds, digests(here.toString()).size(), here::toString);
    assertEquals(digests(here.toString()), digests(there.output()));
  }

  private static List<String> digests(String output) {
    return output.lines().filter(line -> line.startsWith("seed ")).toList();
  }
}
