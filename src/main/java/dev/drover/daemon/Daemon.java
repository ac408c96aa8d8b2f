package dev.drover.daemon;

import dev.drover.daemon.core.NodeDirectory;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

/** A running member, witness or worker node, as its process controls it. Thread-safe. */
public interface Daemon extends AutoCloseable {
  /** Returns the nodes of the cluster, as far as this daemon knows them. */
  NodeDirectory nodes();

  /** Creates a check whether the event loop runs a task within a time limit. */
  BooleanSupplier healthCheck(Duration timeout);

  /** Whether this daemon has yet to follow a leader, or to make its first decision as one. */
  boolean isStarting();

  /**
   * Asks the leader to move the resources of this node elsewhere.
   *
   * @param timeLimit the time after which the process ends in any case
   * @return completes once no resource runs here any more
   */
  CompletableFuture<Void> shutDownGracefully(Duration timeLimit);

  /** Completes when an operator wants this node to leave the cluster. */
  CompletableFuture<Void> stopRequested();

  /**
   * Completes when a task of the event loop has failed. The process must end then, and a new one
   * continues from the disk and from probes.
   */
  CompletableFuture<Throwable> internalError();

  /**
   * Prepares the end of this process, after which a new one takes over the running resources.
   *
   * @return completes when this node does not lead, and no agent changes a resource or fences a
   *     node
   */
  CompletableFuture<Void> prepareRestart();

  /** Stops this daemon at once; resources on this node keep running. */
  @Override
  void close();
}
