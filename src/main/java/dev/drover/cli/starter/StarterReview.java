package dev.drover.cli.starter;

import dev.drover.cli.common.Diagnostics;
import dev.drover.cli.common.SchedulerLoader;
import dev.drover.cli.common.UsageException;
import dev.drover.format.InputException;
import dev.drover.format.yaml.ClusterFileReader;
import dev.drover.loading.LocalAgents;
import dev.drover.loading.LocalObservations;
import dev.drover.model.fact.Finding;
import dev.drover.model.status.ClusterState;
import dev.drover.scheduler.Scheduler;
import dev.drover.verification.Observations;
import dev.drover.verification.Verification;
import java.io.PrintWriter;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Runs the checks of {@code cluster verify} on a starter before it is written. */
final class StarterReview {
  /** The findings that only other hardware can remove, with the way to remove them. */
  private static final Map<String, String> HARDWARE_REMEDIES =
      Map.of(
          "fencing-shares-power",
              "give each machine two power supplies, or add a switched outlet with `--fence`",
          "fencing-needs-host", "add `--watchdog`, which needs a witness or a third node",
          "failed-stop-blocks", "if you have fencing devices, add them with `--ipmi` or `--fence`");

  private final Map<String, List<Finding>> hardwareFindings = new TreeMap<>();
  private final List<String> mistakes = new ArrayList<>();
  private final Set<String> uncheckedAgents = new TreeSet<>();

  StarterReview(String clusterFile, List<StarterDevice> devices, PrintWriter err) {
    Supplier<Scheduler> scheduler = SchedulerLoader.loadInBackground(null, err);
    ClusterState state = read(clusterFile);
    LocalAgents agents = LocalAgents.inUsualFolders();
    for (StarterDevice device : devices) {
      mistakes.addAll(device.findMissingParameters());
      if (!agents.isInstalled(device.agentId())) {
        uncheckedAgents.add(device.agent());
      }
    }
    Observations observations = LocalObservations.collect(state.configuration(), agents);
    Instant now = Instant.now();
    Verification verification =
        Verification.of(scheduler.get().decide(state, now), state, now, observations, List.of());
    for (Finding finding : verification.findings()) {
      if (HARDWARE_REMEDIES.containsKey(finding.check())) {
        hardwareFindings.computeIfAbsent(finding.check(), first -> new ArrayList<>()).add(finding);
      } else {
        mistakes.add(
            describe(List.of(finding))
                + (finding.remedy().isEmpty() ? "" : "\nhint: " + finding.remedy()));
      }
    }
  }

  private ClusterState read(String clusterFile) {
    try {
      return ClusterFileReader.readNew(
          clusterFile, "the starter", mistake -> mistakes.add(mistake.toString()));
    } catch (InputException invalid) {
      throw new UsageException(String.join("\n", Diagnostics.messages(invalid.withoutPositions())));
    }
  }

  /** Returns the ids of the findings that the starter must suppress. */
  Set<String> suppressions() {
    return hardwareFindings.keySet();
  }

  /** Whether a node can be fenced only by a device that fails with its machine. */
  boolean hasDependentDevices() {
    return hardwareFindings.containsKey("fencing-shares-power")
        || hardwareFindings.containsKey("fencing-needs-host");
  }

  /** Returns a warning for each suppression. */
  List<String> describeSuppressions() {
    return hardwareFindings.entrySet().stream()
        .map(each ->
            "%s%nhint: the cluster file suppresses this finding, because your hardware causes it; %s"
                .formatted(describe(each.getValue()), HARDWARE_REMEDIES.get(each.getKey())))
        .toList();
  }

  /** Returns a warning for each fence agent whose metadata this machine lacks. */
  List<String> describeUncheckedAgents() {
    return uncheckedAgents.stream()
        .map(agent ->
            "the parameters of %s were not checked, because it is not installed here%nhint: run `drover cluster verify` with the file on a node"
                .formatted(agent))
        .toList();
  }

  /** Describes all other findings, which are caused by the values of options. */
  List<String> mistakes() {
    return mistakes;
  }

  /** Describes findings that differ only in their subjects. */
  private static String describe(List<Finding> findings) {
    Finding first = findings.get(0);
    String subjects = findings.stream().map(Finding::subject).collect(Collectors.joining(", "));
    return "%s%s [%s]"
        .formatted(subjects.isEmpty() ? "" : subjects + ": ", first.text(), first.check());
  }
}
