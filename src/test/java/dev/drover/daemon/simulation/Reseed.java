package dev.drover.daemon.simulation;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The command behind {@code src/test/simulation/run reseed}. */
@Command(
    name = "run reseed",
    description = "Write a new seed to each story that misses a mark, a step or its known fault.")
public final class Reseed implements Callable<Integer> {
  @Parameters(paramLabel = "FILE", description = "The stories (default: all but the sweeps).")
  List<Path> files = new ArrayList<>();

  @Option(names = "--seeds", description = "The number of further seeds to try (default: 20).")
  int seedCount = 20;

  @Option(names = "--help", usageHelp = true, description = "Show this help.")
  boolean showsHelp;

  @Spec CommandSpec spec;

  public static void main(String... arguments) {
    System.exit(new CommandLine(new Reseed()).execute(arguments));
  }

  @Override
  public Integer call() throws IOException {
    List<Path> stories =
        files.isEmpty() ? SavedStory.filesIn("open", "regressions", "incidents") : files;
    int failures = 0;
    for (Path file : stories) {
      if (!repair(file)) {
        failures++;
      }
    }
    print("%d stories, %d still failing".formatted(stories.size(), failures));
    return Math.min(1, failures);
  }

  /** Returns whether the story passes now. A violation ends the search: no seed may hide it. */
  private boolean repair(Path file) throws IOException {
    SavedStory saved = SavedStory.read(file);
    long first = saved.story().setup().seed();
    List<String> misses = List.of();
    for (long seed = first; seed <= first + seedCount; seed++) {
      SavedStory candidate = saved.withSeed(seed);
      SavedStory.Verdict verdict = candidate.run();
      if (verdict.violation().isPresent()) {
        print(
            "%s: seed %d violates %s"
                .formatted(file, seed, verdict.violation().get().getMessage()));
        return false;
      }
      misses = verdict.misses();
      if (misses.isEmpty()) {
        if (seed != first) {
          Files.writeString(file, candidate.text());
          print("%s: now has seed %d".formatted(file, seed));
        }
        return true;
      }
    }
    print("%s: no seed found: %s".formatted(file, String.join("; ", misses)));
    return false;
  }

  private void print(String line) {
    spec.commandLine().getOut().println(line);
  }
}
