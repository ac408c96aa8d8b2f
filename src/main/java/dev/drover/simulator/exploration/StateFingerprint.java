package dev.drover.simulator.exploration;

import dev.drover.format.Sha256;
import dev.drover.model.status.ClusterMemory;
import dev.drover.model.status.NodeState;
import dev.drover.model.status.OperationRecord;
import dev.drover.model.status.ReportedClusterStatus;
import dev.drover.model.status.ResourceHistory;
import dev.drover.simulator.StepReport;
import dev.drover.simulator.StepReport.PartitionView;
import dev.drover.simulator.cluster.MachineSnapshot;
import java.time.Duration;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Computes a hash of an idle cluster. It is the same for states that differ only in serial numbers,
 * in the times of successful operations, or by seconds in the age of anything else.
 */
final class StateFingerprint {
  /** A time in seconds or milliseconds since 1970, in any part of the status. */
  private static final Pattern TIME = Pattern.compile("\\b(\\d{10})(\\d{3})?\\b");

  private StateFingerprint() {}

  /**
   * Returns the hash.
   *
   * @param activeFaults describes the failures that will affect later actions
   */
  static String of(StepReport step, MachineSnapshot machines, List<String> activeFaults) {
    StringBuilder text =
        new StringBuilder()
            .append(activeFaults)
            .append(machines.answering())
            .append(machines.withoutDaemon())
            .append(machines.network());
    machines
        .services()
        .forEach((node, services) -> text.append(node).append(new TreeMap<>(services)));
    // Faults change no other part of the configuration.
    text.append(step.configuration().nodes());
    for (PartitionView view : step.views()) {
      // The histories show the starts that still matter.
      ClusterMemory memory = view.state().status().memory().withStarts(List.of());
      ReportedClusterStatus status = view.state().status().withMemory(memory);
      text.append(view.members())
          .append(status.with(status.quorate(), List.of(), status.tickets()));
      status.nodes().stream()
          .sorted(Comparator.comparing(NodeState::name))
          .forEach(node -> append(text, node));
    }
    long now = step.endTime().getEpochSecond();
    return hash(
        TIME.matcher(text)
            .replaceAll(time -> {
              long seconds = Long.parseLong(time.group(1));
              return seconds < step.startTime().minus(Duration.ofDays(1)).getEpochSecond()
                      || seconds > now
                  ? time.group()
                  : (now - seconds) / 60 + "min";
            }));
  }

  private static void append(StringBuilder text, NodeState node) {

    text.append(
            String.join(
                " ",
                node.name(),
                node.membershipStatus(),
                node.daemonStatus(),
                node.join(),
                node.expected()))
        .append(node.comparableFlags())
        .append(new TreeMap<>(node.attributes()))
        .append(new TreeMap<>(node.privateAttributes()));
    node.history().stream()
        .sorted(Comparator.comparing(ResourceHistory::resource))
        .forEach(history -> append(text, history));
  }

  private static void append(StringBuilder text, ResourceHistory history) {
    text.append(history.resource()).append(new TreeMap<>(history.attributes()));
    for (OperationRecord operation :
        history.operations().stream()
            .sorted(Comparator.comparingInt(OperationRecord::callId))
            .toList()) {
      text.append(
          List.of(
              operation.id(),
              operation.key(),
              operation.status(),
              operation.exitCode(),
              operation.expectedExitCode(),
              operation.recordsLastFailure() ? operation.lastChange() : 0,
              new TreeMap<>(operation.attributes())));
    }
  }

  private static String hash(String text) {
    return HexFormat.of().formatHex(Sha256.of(text));
  }
}
