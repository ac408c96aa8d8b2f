package dev.drover.daemon.simulation;

import dev.drover.daemon.simulation.days.OrdinaryDay;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A cluster and all that happens to it. A {@link SavedStory} keeps it as a test. */
public record Story(Setup setup, List<Step> steps) {
  private static final Pattern HEADER =
      Pattern.compile(
          "seed (\\d+), (?:members (\\d+), workers (\\d+)|file (?<file>[^, ]+))(?<features>(?:, [a-z-]+)*)");

  record Outcome(Optional<Violation> violation, List<FaultInjector.DroppedStep> droppedSteps) {}

  /** Reads the result of {@link #toString}. Lines that begin with {@code #} are comments. */
  public static Story parse(String text) {
    List<String> lines =
        text.lines()
            .map(String::strip)
            .filter(line -> !line.isEmpty() && !line.startsWith("#"))
            .toList();
    Matcher header = HEADER.matcher(lines.get(0));
    if (!header.matches()) {
      throw new IllegalArgumentException(
          "found `"
              + lines.get(0)
              + "`, expected `seed N, members N, workers N[, FEATURE]…` or `seed N, file PATH[, FEATURE]…`");
    }
    Set<Setup.Feature> features =
        Stream.of(header.group("features").split(", "))
            .skip(1)
            .map(word -> Step.constant(Setup.Feature.class, word))
            .collect(Collectors.toSet());
    long seed = Long.parseLong(header.group(1));
    return new Story(
        header.group("file") == null
            ? new Setup(
                seed,
                Integer.parseInt(header.group(2)),
                Integer.parseInt(header.group(3)),
                features)
            : Setup.of(seed, GivenFile.at(header.group("file")), features),
        lines.stream().skip(1).map(Step::parse).toList());
  }

  /** Runs the story until the cluster has had time to recover from its last step. */
  public Optional<Violation> run(Consumer<String> trace) {
    return run(Duration.ZERO, trace);
  }

  /** Runs the story for at least a duration. */
  public Optional<Violation> run(Duration minimum, Consumer<String> trace) {
    return play(minimum, trace).violation();
  }

  Outcome play(Duration minimum, Consumer<String> trace) {
    SimulatedCluster cluster = new SimulatedCluster(setup, trace);
    try (cluster) {
      if (setup.file() == null) {
        cluster.play(steps, minimum);
      } else if (setup.has(Setup.Feature.ANY_FAULTS)) {
        new SigningCheck(cluster).play(steps);
      } else {
        new OrdinaryDay(cluster).play(steps);
      }
      return new Outcome(Optional.empty(), cluster.faults.droppedSteps());
    } catch (Violation violation) {
      return new Outcome(Optional.of(violation), cluster.faults.droppedSteps());
    }
  }

  @Override
  public String toString() {
    String machines =
        setup.file() == null
            ? "members %d, workers %d".formatted(setup.members(), setup.workers())
            : "file " + setup.file().path();
    return "seed %d, %s".formatted(setup.seed(), machines)
        + setup.features().stream()
            .map(feature -> ", " + Step.word(feature))
            .collect(Collectors.joining())
        + steps.stream().map(step -> "\n" + step).collect(Collectors.joining())
        + "\n";
  }
}
