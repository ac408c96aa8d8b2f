package dev.drover.cli.simulation;

import dev.drover.cli.common.Diagnostics;
import dev.drover.simulator.exploration.Change;
import dev.drover.simulator.exploration.Comparison;
import dev.drover.simulator.exploration.Difference;
import dev.drover.simulator.exploration.Difference.Replay;
import dev.drover.simulator.exploration.ScenarioWriter;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** Saves the differences of a comparison as scenario files, each after a replay has shown it. */
final class DifferenceFiles {
  private static final int MAX_DIFFERENCES = 200;

  private final Path folder;
  private final ScenarioFolder baseline;
  private final ScenarioFolder changed;
  private final PrintWriter err;

  DifferenceFiles(Path folder, ExploredCluster baseline, ExploredCluster changed, PrintWriter err) {
    this.folder = folder;
    this.baseline = new ScenarioFolder(folder, baseline);
    this.changed = new ScenarioFolder(folder, changed);
    this.err = err;
  }

  /** Returns the result with the files. A difference that cannot be saved is still reported. */
  Comparison save(Comparison comparison, List<Difference> listed) {
    if (listed.size() > MAX_DIFFERENCES) {
      Diagnostics.warning(
          err, "only the first %d differences get a scenario".formatted(MAX_DIFFERENCES));
    }
    try {
      return comparison.withEach(
          listed.stream().limit(MAX_DIFFERENCES).toList(),
          difference -> save(difference, comparison.name()));
    } catch (UncheckedIOException failed) {
      ScenarioFolder.warnOfFailure(folder, Objects.requireNonNull(failed.getCause()), err);
      return comparison;
    }
  }

  /** Both sides share a file, unless their clusters or their waits differ. */
  private Difference save(Difference difference, String clusterName) {
    String words = clusterName + " " + difference.faults().get(0);
    try {
      Replay after = save(difference, difference.after(), changed, words);
      return difference.with(save(difference, difference.before(), baseline, words), after);
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    }
  }

  private Replay save(Difference difference, Replay replay, ScenarioFolder side, String words)
      throws IOException {
    Change main = difference.mainChange();
    String about =
        "After the change, %s %s. Before: %s."
            .formatted(main.subject(), main.after().text(), main.before().text());
    ScenarioWriter writer = side.writer();
    UnaryOperator<String> text = name -> writer.write(name, about, replay.sequence());
    Optional<String> problem = side.replay(text.apply("replay"), replay::isReproducedBy);
    if (problem.isPresent()) {
      ScenarioFolder.warnOfOmission(difference.faults().get(0), problem.get(), err);
      return replay;
    }
    Path file = side.write(words, ".yaml", text);
    return replay.savedAs(file.toString(), side.commandFor("simulate --timeline", file));
  }
}
