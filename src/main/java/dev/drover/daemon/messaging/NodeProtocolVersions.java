package dev.drover.daemon.messaging;

import dev.drover.controller.protocol.ClusterMessage;
import dev.drover.controller.protocol.MessageCodec;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Tracks which version of {@link MessageCodec} each node understands. A node that has sent none
 * counts as version 0. On the event loop only.
 */
public final class NodeProtocolVersions {
  /** The version since which the list of nodes can be replicated. */
  public static final int NODE_LIST_VERSION = 2;

  /** The version since which members report their health, and hand over votes. */
  public static final int HEALTH_VERSION = 3;

  private final String self;
  private final BooleanSupplier isNodeListReplicated;
  private final Map<String, Integer> versions = new HashMap<>();

  public NodeProtocolVersions(String self) {
    this(self, () -> false);
  }

  /**
   * Creates an instance for which all nodes understand a replicated list of nodes once there is
   * one.
   */
  NodeProtocolVersions(String self, BooleanSupplier isNodeListReplicated) {
    this.self = self;
    this.isNodeListReplicated = isNodeListReplicated;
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
    versions.put(sender, version == null ? 0 : version);
  }

  /** Returns whether a node understands the messages of a version. */
  public boolean isUnderstoodBy(String node, int version) {
    return node.equals(self)
        ? version <= MessageCodec.VERSION
        : version
            <= versions.getOrDefault(
                node, isNodeListReplicated.getAsBoolean() ? NODE_LIST_VERSION : 0);
  }

  /** Returns whether a node has reported a version before the given one. */
  public boolean hasReportedOlder(String node, int version) {
    return versions.getOrDefault(node, version) < version;
  }
}
