package dev.drover.cli.simulation;

import dev.drover.simulator.exploration.Exploration;
import dev.drover.simulator.exploration.Fault;
import dev.drover.simulator.exploration.Finding;
import dev.drover.simulator.exploration.ScenarioWriter;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** Saves the violations of a search as scenario files, each after it has failed in a replay. */
final class FindingFiles {
  private final Path folder;
  private final ScenarioFolder scenarios;
  private final PrintWriter err;

  FindingFiles(Path folder, ExploredCluster cluster, PrintWriter err) {
    this.folder = folder;
    this.scenarios = new ScenarioFolder(folder, cluster);
    this.err = err;
  }

  /** Returns the result with the files. A violation that cannot be saved is still reported. */
  Exploration save(Exploration exploration) {
    List<Finding> findings = new ArrayList<>(exploration.findings());
    try {
      for (int i = 0; i < findings.size(); i++) {
        findings.set(i, save(findings.get(i), exploration.name()));
      }
    } catch (IOException failed) {
      ScenarioFolder.warnOfFailure(folder, failed, err);
    }
    return exploration.withFindings(List.copyOf(findings));
  }

  private Finding save(Finding finding, String clusterName) throws IOException {
    ScenarioWriter writer = scenarios.writer();
    Optional<String> problem =
        scenarios.replay(writer.write("replay", finding), finding::isReproducedBy);
    if (problem.isPresent()) {
      ScenarioFolder.warnOfOmission(finding.title(), problem.get(), err);
      return finding;
    }
    String cause =
        finding.faults().faults().stream().map(Fault::name).collect(Collectors.joining(" "));
    Path file =
        scenarios.write(
            clusterName + " " + (cause.isEmpty() ? "without faults" : cause),
            ".yaml",
            name -> writer.write(name, finding));
    return finding.savedAs(file.toString(), scenarios.commandFor("test", file));
  }
}
