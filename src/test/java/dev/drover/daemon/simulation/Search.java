package dev.drover.daemon.simulation;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.zip.CRC32;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The command behind {@code src/test/simulation/run}. */
@Command(name = "run", description = "Search for faults in simulated clusters, or replay a story.")
public final class Search implements Callable<Integer> {
  private static final int PROGRESS_INTERVAL = 500;
  private static final String REFUSAL = "refused by the safety gate";

  @Option(names = "--from", description = "The first seed (default: 1).")
  long firstSeed = 1;

  @Option(names = "--seeds", description = "The number of seeds (default: 1).")
  int seedCount = 1;

  @Option(
      names = "--threads",
      description = "The number of seeds at a time (default: one for each core).")
  int threads = Runtime.getRuntime().availableProcessors();

  @Option(names = "--max-violations", description = "Stop after so many (default: 1).")
  int maxViolations = 1;

  @Option(
      names = "--shrink",
      negatable = true,
      defaultValue = "true",
      fallbackValue = "true",
      description = "Print a short story for each violation (default).")
  boolean shrinks;

  @Option(
      names = "--mix",
      split = ",",
      paramLabel = "NAME",
      converter = MixConverter.class,
      description =
          "Add to the stories: `remote` for remote and guest nodes, `members` for changes of nodes,"
              + " `checks` for health checks and role commands, `twice` for pairs without fencing,"
              + " `fencing` for faults of devices, `foreign` for starts from outside the cluster,"
              + " `late` for devices that act late,"
              + " `signer` for validators whose votes are compared,"
              + " `clocks` for the same with clocks that are up to an hour wrong,"
              + " `slow` for syncs of 0.3 to 4 s and slow restarts,"
              + " `warm` for the warm-up, `patience` for a long node timeout.")
  Set<Mix> mixes = EnumSet.noneOf(Mix.class);

  @Option(names = "--trace", description = "Print the log of all machines.")
  boolean isTraced;

  @Option(
      names = "--keep-traces",
      paramLabel = "DIR",
      description =
          "Save the log of each seed that has a violation, or a refusal of the safety gate.")
  @Nullable Path traceFolder;

  @Option(names = "--digest", description = "Print a checksum of each seed's log.")
  boolean printsDigest;

  @Option(
      names = "--recordings",
      description = "Record all decisions, and check that each replays to the same actions.")
  boolean checksRecordings;

  @Option(
      names = "--without-safety-rules",
      description =
          "Disable the safety rules for ordering, and in two of three seeds those for fencing. Check only `active-once`.")
  boolean lacksSafetyRules;

  @Option(
      names = "--without-handover",
      description = "Turn the handover of validators off, so that they sign twice.")
  boolean lacksHandover;

  @Option(
      names = "--story",
      paramLabel = "FILE",
      arity = "1..*",
      description = "Replay these stories instead of seeds.")
  List<Path> storyFiles = new ArrayList<>();

  @Option(names = "--help", usageHelp = true, description = "Show this help.")
  boolean showsHelp;

  @Spec CommandSpec spec;

  private final AtomicInteger violations = new AtomicInteger();
  private final AtomicInteger refusals = new AtomicInteger();
  private final AtomicInteger finished = new AtomicInteger();

  public static void main(String... arguments) {
    System.exit(new CommandLine(new Search()).execute(arguments));
  }

  @Override
  public Integer call() throws Exception {
    if (!storyFiles.isEmpty()) {
      for (Path file : storyFiles) {
        replay(file);
      }
      return Math.min(1, violations.get());
    }
    long start = System.nanoTime();
    AtomicLong nextSeed = new AtomicLong(firstSeed);
    Callable<Void> worker =
        () -> {
          for (long seed = nextSeed.getAndIncrement();
              seed < firstSeed + seedCount && violations.get() < maxViolations;
              seed = nextSeed.getAndIncrement()) {
            try {
              run(
                  "seed " + seed,
                  StoryGenerator.generate(seed, mixes),
                  StoryGenerator.LENGTH,
                  new ArrayList<>());
            } catch (RuntimeException e) {
              throw new IllegalStateException("seed " + seed + " cannot be simulated", e);
            }
          }
          return null;
        };
    ExecutorService pool = Executors.newFixedThreadPool(threads);
    try {
      for (Future<Void> result : pool.invokeAll(Collections.nCopies(threads, worker))) {
        result.get();
      }
    } finally {
      pool.shutdownNow();
    }
    print(
        "%d seeds, %d violations, %d refusals, %.1f seeds per second"
            .formatted(
                finished.get(),
                violations.get(),
                refusals.get(),
                finished.get() * 1e9 / (System.nanoTime() - start)));
    return Math.min(1, violations.get());
  }

  private void replay(Path file) throws IOException {
    SavedStory saved = SavedStory.read(file);
    List<String> trace = new ArrayList<>();
    Story.Outcome outcome = run(file.toString(), saved.story(), Duration.ZERO, trace);
    if (outcome.violation().isEmpty()) {
      for (String miss : saved.judge(outcome, trace).misses()) {
        violations.incrementAndGet();
        print("# " + file + ": " + miss);
      }
    }
  }

  private Story.Outcome run(String name, Story given, Duration length, List<String> trace)
      throws IOException {
    Story story = new Story(withOptions(given.setup()), given.steps());
    CRC32 digest = new CRC32();
    Story.Outcome outcome =
        story.play(
            length,
            line -> {
              digest.update(line.getBytes(StandardCharsets.UTF_8));
              trace.add(line);
              if (isTraced) {
                print(line);
              }
            });
    Optional<Violation> violation = outcome.violation();
    int count = finished.incrementAndGet();
    if (count % PROGRESS_INTERVAL == 0 && count < seedCount) {
      print("%d of %d seeds".formatted(count, seedCount));
    }
    if (printsDigest) {
      print("%s: %08x".formatted(name, digest.getValue()));
    }
    List<String> refused = trace.stream().filter(line -> line.contains(REFUSAL)).toList();
    refusals.addAndGet(refused.size());
    refused.forEach(line -> print("# %s: %s".formatted(name, line)));
    if (traceFolder != null && (violation.isPresent() || !refused.isEmpty())) {
      trace.add(0, story.toString());
      Files.write(
          Files.createDirectories(traceFolder).resolve(story.setup().seed() + ".log"), trace);
    }
    if (violation.isPresent()) {
      violations.incrementAndGet();
      print("# " + name + ": " + violation.get().getMessage());
      if (shrinks && !isTraced) {
        Story shorter = Shrinker.shrink(story, violation.get().guarantee);
        print(
            "# "
                + name
                + ", shrunk: "
                + shorter.run(line -> {}).map(Violation::getMessage).orElse("")
                + "\n"
                + shorter);
      }
    }
    return outcome;
  }

  private Setup withOptions(Setup given) {
    Setup setup = checksRecordings ? given.with(Setup.Feature.RECORDINGS) : given;
    if (lacksHandover) {
      setup = setup.with(Setup.Feature.NO_HANDOVER);
    }
    if (lacksSafetyRules) {
      setup = setup.with(Setup.Feature.NO_ORDERING_RULES);
      // With the rules for fencing, starts race with the device; without them, nobody is fenced.
      return setup.seed() % 3 == 0 ? setup : setup.with(Setup.Feature.NO_FENCING_RULES);
    }
    return setup;
  }

  private void print(String line) {
    spec.commandLine().getOut().println(line);
  }

  static final class MixConverter implements CommandLine.ITypeConverter<Mix> {
    @Override
    public Mix convert(String word) {
      return Step.constant(Mix.class, word);
    }
  }
}
