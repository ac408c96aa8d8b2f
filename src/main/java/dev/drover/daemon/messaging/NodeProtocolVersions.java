package dev.drover.daemon.messaging;

import dev.drover.model.RoleCommand;
import dev.drover.model.config.CheckConfig;
import dev.drover.model.task.Task;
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
  /** The oldest version that running nodes may have, which is that of release 0.3.0. */
  public static final int OLDEST_VERSION = 2;

  /** The version that is assumed until a node reports its own. */
  private static final int UNREPORTED_VERSION = 1;

  /** The version since which the list of nodes can be replicated. */
  public static final int NODE_LIST_VERSION = 2;

  /** The version since which members report their health, and hand over votes. */
  public static final int HEALTH_VERSION = 3;

  /** The version since which nodes run health checks and role commands. */
  public static final int CHECKS_VERSION = 3;

  /**
   * The version since which nodes try checks, report their states, and know their HTTP settings.
   */
  public static final int CHECK_DETAILS_VERSION = 5;

  /** The version since which nodes run examinations. */
  public static final int EXAMINATION_VERSION = 6;

  /** The version since which checks read block times. */
  public static final int BLOCK_TIME_VERSION = 6;

  /** The version since which a leader lets signers wait for their handover. */
  public static final int HANDOVER_VERSION = 6;

  /** The version since which a member of a pair can take over without fencing. */
  public static final int TAKEOVER_VERSION = 5;

  /** The version since which members know watchdog levels and operators' requests for fencing. */
  public static final int FENCING_VERSION = 4;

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
    boolean wasSupported = !hasReportedOlder(sender, OLDEST_VERSION);
    versions.put(sender, version == null ? 0 : version);
    if (wasSupported && hasReportedOlder(sender, OLDEST_VERSION)) {
      warnings.accept(describeUnsupported(sender));
    }
  }

  /** Returns whether a node understands the messages of a version. */
  public boolean isUnderstoodBy(String node, int version) {
    if (node.equals(self)) {
      return version <= MessageCodec.VERSION;
    }
    int assumedVersion =
        isNodeListReplicated.getAsBoolean() ? NODE_LIST_VERSION : UNREPORTED_VERSION;
    return version <= versions.getOrDefault(node, assumedVersion);
  }

  /** Returns whether an older node would start or monitor a service without its checks or roles. */
  public boolean wouldDisregardChecks(OperationAssignment assignment) {
    var entry = assignment.operation().entry();
    // A probe runs no checks, and its failure would make the service count as active twice.
    boolean isProbe = entry.task() == Task.MONITOR && entry.intervalMs() == 0;
    Predicate<String> isNeeded =
        isProbe ? RoleCommand.QUERY.option()::equals : CheckConfig::isCheckOrRoleOption;
    return hasReportedOlder(assignment.operation().node(), CHECKS_VERSION)
        && (entry.task() == Task.START || entry.task() == Task.MONITOR)
        && assignment.call().meta().keySet().stream().anyMatch(isNeeded);
  }

  /** Returns whether a node has reported a version before the given one. */
  public boolean hasReportedOlder(String node, int version) {
    return versions.getOrDefault(node, version) < version;
  }

  /** Returns those of some nodes that may not understand a version. */
  public List<String> nodesBefore(int version, List<String> nodes) {
    return nodes.stream().filter(node -> !isUnderstoodBy(node, version)).toList();
  }

  /**
   * Rejects a change while a member is too old. That member still takes part in the cluster,
   * because it would be fenced otherwise.
   *
   * @throws IllegalArgumentException if a member has a version before {@link #OLDEST_VERSION}
   */
  public void requireSupported(List<String> members) {
    List<String> unsupported =
        members.stream().filter(member -> hasReportedOlder(member, OLDEST_VERSION)).toList();
    if (!unsupported.isEmpty()) {
      throw new IllegalArgumentException(
          describeUnsupported(String.join(", ", unsupported)) + "\nhint: upgrade it first");
    }
  }

  private static String describeUnsupported(String nodes) {
    return nodes + " runs an older release than 0.3.0, which is no longer supported";
  }
}
