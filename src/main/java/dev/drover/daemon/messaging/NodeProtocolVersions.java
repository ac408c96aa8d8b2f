package dev.drover.daemon.messaging;

import dev.drover.controller.protocol.ClusterMessage;
import dev.drover.controller.protocol.MessageCodec;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Tracks which version of {@link MessageCodec} each node understands. A node that has sent none
 * counts as version 0. On the event loop only.
 */
public final class NodeProtocolVersions {
  private final String self;
  private final Map<String, Integer> versions = new HashMap<>();

  public NodeProtocolVersions(String self) {
    this.self = self;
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
        : version <= versions.getOrDefault(node, 0);
  }

  /** Returns whether a node has reported a version before the given one. */
  public boolean hasReportedOlder(String node, int version) {
    return versions.getOrDefault(node, version) < version;
  }
}
