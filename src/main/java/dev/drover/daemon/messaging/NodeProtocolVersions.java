package dev.drover.daemon.messaging;

import dev.drover.model.fact.ClusterProblem;
import dev.drover.model.problem.ProblemId;
import dev.drover.model.problem.RemedyKind;
import dev.drover.protocol.Capability;
import dev.drover.protocol.ClusterMessage;
import dev.drover.protocol.MessageCodec;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Tracks which version of {@link MessageCodec} each node understands. A node that has sent none
 * counts as running the oldest supported release. On the event loop only.
 */
public final class NodeProtocolVersions {

  private final String self;
  private final Consumer<String> warnings;
  private final Map<String, Integer> versions = new HashMap<>();

  public NodeProtocolVersions(String self, Consumer<String> warnings) {
    this.self = self;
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
    boolean wasSupported = !isUnsupported(sender);
    versions.put(sender, version == null ? 0 : version);
    if (wasSupported && isUnsupported(sender)) {
      warnings.accept(describeUnsupported(sender));
    }
  }

  /** Returns whether a node is known to have a capability. */
  public boolean isUnderstoodBy(String node, Capability capability) {
    if (node.equals(self)) {
      return true;
    }
    return capability.version()
        <= versions.getOrDefault(node, Capability.SUPPORTED_RELEASE.version());
  }

  /** Returns whether a node has reported its release, and that release is supported. */
  public boolean hasReportedSupported(String node) {
    return node.equals(self) || (versions.containsKey(node) && !isUnsupported(node));
  }

  /** Returns whether a node has reported a release that is no longer supported. */
  public boolean isUnsupported(String node) {
    return hasReportedOlder(node, Capability.SUPPORTED_RELEASE);
  }

  /** Returns whether a node has reported a version without a capability. */
  public boolean hasReportedOlder(String node, Capability capability) {
    return versions.getOrDefault(node, capability.version()) < capability.version();
  }

  /**
   * Returns why a change is refused, if a member is too old. That member still takes part in the
   * cluster, because it would be fenced otherwise.
   */
  public Optional<String> findRefusal(List<String> members) {
    List<String> unsupported = members.stream().filter(this::isUnsupported).toList();
    return unsupported.isEmpty()
        ? Optional.empty()
        : Optional.of(
            describeUnsupported(String.join(", ", unsupported)) + "\nhint: upgrade it first");
  }

  /**
   * Checks that no member is too old for a change.
   *
   * @throws IllegalArgumentException with the reason of {@link #findRefusal}
   */
  public void requireSupported(List<String> members) {
    Optional<String> refusal = findRefusal(members);
    if (refusal.isPresent()) {
      throw new IllegalArgumentException(refusal.get());
    }
  }

  /** Returns an error for each of some nodes that runs an unsupported release. */
  public List<ClusterProblem> findUnsupported(List<String> nodes) {
    return nodes.stream()
        .filter(this::isUnsupported)
        .map(node ->
            ClusterProblem.error(
                ProblemId.NODE_UNSUPPORTED,
                node,
                describeUnsupported(node) + ". It can run a service twice, and changes are refused",
                RemedyKind.UPGRADE_NODE.of(node)))
        .toList();
  }

  private static String describeUnsupported(String nodes) {
    return "%s runs a release before %s, which is no longer supported"
        .formatted(nodes, Capability.OLDEST_RELEASE);
  }
}
