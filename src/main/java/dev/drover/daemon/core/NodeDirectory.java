package dev.drover.daemon.core;

import dev.drover.raft.log.LogFolder;
import dev.drover.transport.peer.NodeList;
import dev.drover.transport.peer.SiteConfiguration;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Holds this node's site configuration with the latest committed list of nodes that it has seen, in
 * its log or from another node. Any thread reads it, and the event loop changes it.
 */
public final class NodeDirectory {
  private final DaemonLogger logger;

  private final List<Consumer<NodeList>> listeners = new CopyOnWriteArrayList<>();
  private final CompletableFuture<Void> removed = new CompletableFuture<>();
  private volatile SiteConfiguration site;
  private volatile boolean isStored = true;
  private volatile BooleanSupplier isWritable = () -> true;
  private volatile BooleanSupplier isConfirmed = () -> true;

  /** Creates a directory that has read no file. */
  NodeDirectory(SiteConfiguration site, DaemonLogger logger) {
    this.site = site;
    this.logger = logger;
  }

  /**
   * Combines a site file with the list in the data directory, before the log is opened.
   *
   * @throws IOException if this node was removed, or the list cannot be read or written
   */
  public static NodeDirectory open(SiteConfiguration given, DaemonLogger logger)
      throws IOException {
    Optional<String> removal = findRemoval(given);
    if (removal.isPresent()) {
      throw new IOException(removal.get());
    }
    NodeListFile file = NodeListFile.in(given.dataFolder());
    if (startsForTheFirstTime(given)) {
      // The machine may have been a node before. A new node has no vote, and needs no log.
      new LogFolder(given.dataFolder().resolve("log")).deleteWithPrevious();
      file.write(given.nodeList());
    }
    return new NodeDirectory(file.applyTo(given), logger);
  }

  /**
   * Explains why the node of a site file must not start; empty unless it is known to be removed.
   */
  public static Optional<String> findRemoval(SiteConfiguration given) throws IOException {
    return startsForTheFirstTime(given)
            || NodeListFile.in(given.dataFolder())
                .applyTo(given)
                .nodeList()
                .keeps(given.node(), given.nodeList())
        ? Optional.empty()
        : Optional.of(describeRemoval(given));
  }

  /** Compares no versions, because the data directory may be that of another cluster. */
  private static boolean startsForTheFirstTime(SiteConfiguration given) throws IOException {
    NodeList list = given.nodeList();
    return list.isIn(NodeList.Phase.AWAITED, given.node())
        && NodeListFile.in(given.dataFolder())
                .read()
                .map(stored -> stored.certifiedSince().get(given.node()))
                .orElse(-1L)
            < list.certifiedSince().getOrDefault(given.node(), 0L);
  }

  private static String describeRemoval(SiteConfiguration site) {
    return "`%s` was removed from the cluster `%s`%nhint: run `systemctl disable drover` here, or add this machine again with `drover cluster node add`"
        .formatted(site.node(), site.cluster());
  }

  public SiteConfiguration site() {
    return site;
  }

  /** Calls a listener with each later list that still contains this node. */
  public void onChange(Consumer<NodeList> listener) {
    listeners.add(listener);
  }

  /**
   * Completes when this node learns that it was removed, on any thread. No resource runs on it
   * then.
   */
  public CompletableFuture<Void> removed() {
    return removed;
  }

  /** Uses a committed list unless this node has a later one. */
  public void adopt(NodeList list) {
    adopt(list, Runnable::run);
  }

  /** The same, but the list is stored by a writer that runs one task after the other. */
  public void adopt(NodeList list, Executor writer) {
    NodeList present = site.nodeList();
    if (list.version() <= present.version() || removed.isDone()) {
      return;
    }
    writer.execute(() -> store(list));
    if (list.keeps(site.node(), present)) {
      site = site.withNodes(list);
      listeners.forEach(listener -> listener.accept(list));
    } else {
      logger.warn(describeRemoval(site));
      writer.execute(() -> removed.complete(null));
    }
  }

  /** Writes the list again if that has failed, and returns whether the next process finds it. */
  public boolean ensureStored() {
    if (!isStored && !removed.isDone()) {
      store(site.nodeList());
    }
    return isStored;
  }

  /**
   * Postpones writes to {@link #ensureStored} while they might block the event loop.
   *
   * @param isConfirmed whether the disk cannot have hung unnoticed; if it can, this has it tested
   */
  public void writeOnlyIf(BooleanSupplier isWritable, BooleanSupplier isConfirmed) {
    this.isWritable = isWritable;
    this.isConfirmed = isConfirmed;
  }

  private void store(NodeList list) {
    // A removed node exits, and has no later chance to write.
    boolean mayWait = list.keeps(site.node(), site.nodeList());
    if (!isWritable.getAsBoolean() || (mayWait && !isConfirmed.getAsBoolean())) {
      isStored = false;
      return;
    }
    NodeListFile file = NodeListFile.in(site.dataFolder());
    try {
      file.write(list);
      isStored = true;
    } catch (IOException e) {
      if (isStored) {
        logger.warn("`%s` cannot be written: %s".formatted(file.path(), e.getMessage()));
      }
      isStored = false;
    }
  }
}
