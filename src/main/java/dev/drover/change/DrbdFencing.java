package dev.drover.change;

import dev.drover.format.InputException;
import dev.drover.model.config.NodeConfig;
import dev.drover.protocol.OperatorRequest.OverrideConfiguration;
import dev.drover.state.ConfigurationOverride;
import dev.drover.state.ConfigurationOverride.Kind;
import dev.drover.state.ListedNodes;
import dev.drover.transport.peer.SiteConfiguration;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Records which node of a disconnected DRBD pair may write. A node first requests that, and the
 * earliest request in the log wins. Only the winner marks the others as outdated, so simultaneous
 * calls never ban both. Requests and marks are overrides of node attributes, which outlast a move,
 * {@code resource clear} and a new file. An interrupted call can be repeated.
 */
public final class DrbdFencing {
  private static final String REQUEST = "drbd-writer-";
  private static final String OUTDATED = "drbd-outdated-";

  private final ClusterStore store;

  /** The site configuration of the node that calls the handler. */
  private final SiteConfiguration site;

  /** The name in DRBD's configuration. */
  private final String resource;

  public DrbdFencing(ClusterStore store, SiteConfiguration site, String resource) {
    this.store = store;
    this.site = site;
    this.resource = resource;
  }

  /** Returns whether an override is a request or a mark, and so describes the present disks. */
  static boolean isMark(ConfigurationOverride override) {
    return override.kind() == Kind.NODE_ATTRIBUTE
        && (override.name().startsWith(REQUEST) || override.name().startsWith(OUTDATED));
  }

  /** Marks all other nodes as outdated. Returns false if another node came first. */
  public boolean fencePeer() throws IOException, InputException {
    read();
    if (!isOutdated() && !nodesWith(REQUEST).contains(site.node())) {
      set(site.node(), REQUEST, "true");
      read();
      if (nodesWith(REQUEST).isEmpty()) {
        throw new IOException(
            "the cluster does not show the request to this operator\nhint: the handlers need the role `administer`");
      }
    }
    if (isOutdated()) {
      return false;
    }
    for (NodeConfig node :
        ListedNodes.applyTo(store.shown().configuration(), site.replicatedNodes()).nodes()) {
      if (!node.name().equals(site.node()) && !nodesWith(OUTDATED).contains(node.name())) {
        set(node.name(), OUTDATED, "true");
      }
    }
    return true;
  }

  /**
   * Removes all requests and marks. Unless forced, only the winner may, because it alone can know
   * that it is not fencing again.
   *
   * @param isSynchronized asked after the marks are read, so that later ones are kept
   * @return false if that is not allowed
   */
  public boolean unfencePeer(Polling.Condition<IOException> isSynchronized, boolean isForced)
      throws IOException {
    read();
    if (!isForced && (isOutdated() || !isSynchronized.isMet())) {
      return false;
    }
    // Backwards, so that an interruption does not turn the loser into the winner.
    List<String> requesters = nodesWith(REQUEST);
    for (int i = requesters.size() - 1; i >= 0; i--) {
      set(requesters.get(i), REQUEST, null);
    }
    for (String node : nodesWith(OUTDATED)) {
      set(node, OUTDATED, null);
    }
    return true;
  }

  /** A leader that is cut off still shows its state, but cannot confirm it. */
  private void read() throws IOException {
    store.read();
    store.requireCurrent();
  }

  private boolean isOutdated() {
    return nodesWith(OUTDATED).contains(site.node())
        || nodesWith(REQUEST).stream().limit(1).anyMatch(first -> !first.equals(site.node()));
  }

  /** Returns the nodes that have an attribute, in the order of the log. */
  private List<String> nodesWith(String prefix) {
    return store.overrides().stream()
        .filter(each -> each.kind() == Kind.NODE_ATTRIBUTE && each.name().equals(prefix + resource))
        .map(ConfigurationOverride::target)
        .toList();
  }

  private void set(String node, String prefix, @Nullable String value) throws IOException {
    var override = new ConfigurationOverride(Kind.NODE_ATTRIBUTE, node, prefix + resource, value);
    store.commit(new OverrideConfiguration(override));
  }
}
