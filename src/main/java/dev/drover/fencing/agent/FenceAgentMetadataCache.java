package dev.drover.fencing.agent;

import dev.drover.devices.FenceAgentAction;
import dev.drover.fencing.agent.FenceAgent.FenceAgentCall;
import dev.drover.fencing.agent.FenceAgent.FenceAgentResult;
import dev.drover.format.xml.AgentMetadata;
import dev.drover.format.xml.InvalidMetadataException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** Asks each fence agent once for its metadata. */
public final class FenceAgentMetadataCache {
  /** Port: reads the metadata that a fence agent prints. */
  @FunctionalInterface
  public interface FenceAgentMetadataReader {
    /**
     * Reads metadata.
     *
     * @param agent the agent's name for error messages
     * @throws InvalidMetadataException if the text is no metadata; the message contains position
     *     and reason
     */
    AgentMetadata read(String agent, String text) throws InvalidMetadataException;
  }

  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  /** More agents than one machine has. Beyond this limit, the oldest entry is removed. */
  private static final int MAX_AGENTS = 500;

  private final FenceAgent fenceAgent;
  private final FenceAgentMetadataReader reader;
  private final Map<String, CompletableFuture<FenceAgentMetadata>> metadataByAgent =
      new LinkedHashMap<>();

  /** Creates an empty cache. */
  public FenceAgentMetadataCache(FenceAgent fenceAgent, FenceAgentMetadataReader reader) {
    this.fenceAgent = fenceAgent;
    this.reader = reader;
  }

  /**
   * Returns an agent's metadata, or fails with {@link InvalidMetadataException}. The next call
   * after a failure asks the agent again.
   */
  public synchronized CompletableFuture<FenceAgentMetadata> metadata(String agent) {
    CompletableFuture<FenceAgentMetadata> cached = metadataByAgent.get(agent);
    if (cached != null && !cached.isCompletedExceptionally()) {
      return cached;
    }
    CompletableFuture<FenceAgentMetadata> requested =
        fenceAgent
            .run(new FenceAgentCall(agent, FenceAgentAction.METADATA.apiName(), Map.of(), TIMEOUT))
            .thenCompose(result -> read(agent, result));
    metadataByAgent.put(agent, requested);
    if (metadataByAgent.size() > MAX_AGENTS) {
      metadataByAgent.remove(metadataByAgent.keySet().iterator().next());
    }
    return requested;
  }

  private CompletableFuture<FenceAgentMetadata> read(String agent, FenceAgentResult result) {
    if (!result.hasSucceeded()) {
      return CompletableFuture.failedFuture(
          new InvalidMetadataException("no metadata: " + result.reason()));
    }
    try {
      return CompletableFuture.completedFuture(
          new FenceAgentMetadata(reader.read(agent, result.output())));
    } catch (InvalidMetadataException e) {
      return CompletableFuture.failedFuture(e);
    }
  }
}
