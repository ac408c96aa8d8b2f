package dev.drover.daemon.messaging;

import dev.drover.model.RoleCommand;
import dev.drover.model.config.CheckConfig;
import dev.drover.model.task.Task;
import dev.drover.protocol.Capability;
import dev.drover.protocol.ClusterMessage;
import dev.drover.protocol.MessageCodec;
import dev.drover.protocol.OperationAssignment;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Tracks which version of {@link MessageCodec} each node understands. A node that has sent none
 * counts as {@link #UNREPORTED_VERSION}. On the event loop only.
 */
public final class NodeProtocolVersions {

  /** The version that is assumed until a node reports its own. */
  private static final int UNREPORTED_VERSION = 1;

  private final String self;
  private final BooleanSupplier isNodeListReplicated;
  private final Consumer<String> warnings;
  private final Map<String, Integer> versions = new HashMap<>();

  /**
   * Creates an instance for which all nodes understand a replicated list of nodes once there is
   * one.
   */
  public NodeProtocolVersions(
      String self, BooleanSupplier isNodeListReplicated, Consumer<String> warnings) {
    this.self = self;
    this.isNodeListReplicated = isNodeListReplicated;
    this.warnings = warnings;
  }

  /** Records the sender's version if the message contains it. */
  public void recordVersion(String sender, ClusterMessage message) {
    if (message instanceof ClusterMessage.NodeReportMessage report) {
      recordVersion(sender, report.protocolVersion());
    } else if (message instanceof ClusterMessage.LogStatus logStatus) {
      recordVersion(sender, logStatus.protocolVersion());
    }
  }

  private void recordVersion(String sender, @Nullable Integer version) {
    boolean wasSupported = !hasReportedOlder(sender, Capability.SUPPORTED_RELEASE);
    versions.put(sender, version == null ? 0 : version);
    if (wasSupported && hasReportedOlder(sender, Capability.SUPPORTED_RELEASE)) {
      warnings.accept(describeUnsupported(sender));
    }
  }

  /** Returns whether a node is known to have a capability. */
  public boolean isUnderstoodBy(String node, Capability capability) {
    if (node.equals(self)) {
      return true;
    }
    int assumedVersion =
        isNodeListReplicated.getAsBoolean() ? Capability.NODE_LIST.version() : UNREPORTED_VERSION;
    return capability.version() <= versions.getOrDefault(node, assumedVersion);
  }

  /** Returns whether an older node would start or monitor a service without its checks or roles. */
  public boolean wouldDisregardChecks(OperationAssignment assignment) {
    var entry = assignment.operation().entry();
    // A probe runs no checks, and its failure would make the service count as active twice.
    boolean isProbe = entry.task() == Task.MONITOR && entry.intervalMs() == 0;
    Predicate<String> isNeeded =
        isProbe ? RoleCommand.QUERY.option()::equals : CheckConfig::isCheckOrRoleOption;
    return hasReportedOlder(assignment.operation().node(), Capability.CHECKS)
        && (entry.task() == Task.START || entry.task() == Task.MONITOR)
        && assignment.call().meta().keySet().stream().anyMatch(isNeeded);
  }

  /** Returns whether a node has reported a version without a capability. */
  public boolean hasReportedOlder(String node, Capability capability) {
    return versions.getOrDefault(node, capability.version()) < capability.version();
  }

  /** Returns those of some nodes that may lack a capability. */
  public List<String> nodesBefore(Capability capability, List<String> nodes) {
    return nodes.stream().filter(node -> !isUnderstoodBy(node, capability)).toList();
  }

  /**
   * Rejects a change while a member is too old. That member still takes part in the cluster,
   * because it would be fenced otherwise.
   *
   * @throws IllegalArgumentException if a member lacks {@link Capability#SUPPORTED_RELEASE}
   */
  public void requireSupported(List<String> members) {
    List<String> unsupported =
        members.stream()
            .filter(member -> hasReportedOlder(member, Capability.SUPPORTED_RELEASE))
            .toList();
    if (!unsupported.isEmpty()) {
      throw new IllegalArgumentException(
          describeUnsupported(String.join(", ", unsupported)) + "\nhint: upgrade it first");
    }
  }

  private static String describeUnsupported(String nodes) {
    return nodes + " runs an older release than 0.3.0, which is no longer supported";
  }
}
