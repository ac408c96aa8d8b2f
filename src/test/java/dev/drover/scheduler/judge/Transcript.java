package dev.drover.scheduler.judge;

import dev.drover.scheduler.judge.SimulatedCluster.Result;
import java.util.List;

/** One run of a scenario: its steps, where each has ended, and what is wrong with that. */
record Transcript(Cluster cluster, List<Entry> entries) {
  record Entry(Step step, Result result, List<Finding> findings) {}

  /** Returns the run as a scenario file, with the results and findings in comments. */
  String toScenarioFile(String name) {
    StringBuilder text = new StringBuilder(ScenarioFile.head(name, cluster));
    for (Entry entry : entries) {
      text.append(ScenarioFile.step(entry.step()));
      text.append("    # result: ").append(entry.result().placement()).append('\n');
      for (Finding finding : entry.findings()) {
        text.append("    # %s: %s\n".formatted(Cluster.lowerCase(finding.kind()), finding.text()));
        if (finding.better() != null) {
          text.append("    # better: ").append(finding.better()).append('\n');
        }
      }
    }
    return text.toString();
  }
}
