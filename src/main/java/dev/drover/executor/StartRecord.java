package dev.drover.executor;

import dev.drover.model.AgentId;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The agent, the parameters and the options with which a resource was started on a node.
 *
 * @param resource the name of the resource on the node
 * @param parameters may contain passwords, and must not be shown
 * @param digest the digest of the parameters, as the operation history stores it
 * @param metaAttributes the meta attributes, such as those of the clone that the resource was in;
 *     null if an earlier release started it
 * @param stopBegun true while a stop is running; otherwise null
 * @param position ascends with the starts on the node; null if an earlier release started it
 */
public record StartRecord(
    String resource,
    AgentId agent,
    Map<String, String> parameters,
    String digest,
    @Nullable Map<String, String> metaAttributes,
    @Nullable Boolean stopBegun,
    @Nullable Long position) {
  /** Returns this record at the beginning of a stop, or after its failure. */
  public StartRecord withStopBegun(boolean isStopping) {
    return new StartRecord(
        resource, agent, parameters, digest, metaAttributes, isStopping ? true : null, position);
  }

  /** Omits the parameters, because they may contain passwords. */
  @Override
  public String toString() {
    return resource + " started by " + agent;
  }
}
