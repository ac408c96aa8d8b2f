package dev.drover.state;

import dev.drover.model.Role;
import dev.drover.model.Score;
import dev.drover.model.config.LocationConstraint;
import dev.drover.model.config.SwitchoverConstraint;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Holds what any leader needs to continue the rolling restart of a promotable clone. One override
 * carries it. That override names no node, so it replaces no move or ban of an operator.
 *
 * @param hosts the nodes of the instances in the order of their restarts; the last one is promoted
 * @param candidates the unpromoted hosts that could have been promoted before the restart
 * @param spares the nodes without an instance, to which none may move meanwhile
 * @param node the host whose turn it is
 * @param hasStopped whether the instance there has stopped, and may start again
 * @param begunAt when the restart began, in milliseconds since 1970; this identifies it
 * @param timeoutMs the time for each stop, and for each return of an instance
 */
public record RestartRecord(
    List<String> hosts,
    List<String> candidates,
    List<String> spares,
    String node,
    boolean hasStopped,
    long begunAt,
    long timeoutMs) {

  /** Takes the place of the node in the override. */
  static final String NAME = "#restart";

  /** Lets the leader complete a watch, or report a timeout, before the override expires. */
  private static final Duration GRACE_PERIOD = Duration.ofSeconds(90);

  public String primary() {
    return hosts.get(hosts.size() - 1);
  }

  public boolean isAtPrimary() {
    return node.equals(primary());
  }

  /** Returns the record of the stop on a host. */
  public RestartRecord at(String host) {
    return new RestartRecord(hosts, candidates, spares, host, false, begunAt, timeoutMs);
  }

  public RestartRecord afterStop() {
    return new RestartRecord(hosts, candidates, spares, node, true, begunAt, timeoutMs);
  }

  /** Returns the record of the stop on the next host. */
  public RestartRecord atNextHost() {
    return at(hosts.get(hosts.indexOf(node) + 1));
  }

  /** Returns the override that begins this step now. */
  public ConfigurationOverride toOverride(String clone, Instant now) {
    long end = now.plusMillis(timeoutMs).plus(GRACE_PERIOD).toEpochMilli();
    return new ConfigurationOverride(
        ConfigurationOverride.Kind.LOCATION,
        clone,
        NAME,
        Score.ZERO.toString(),
        null,
        end,
        null,
        null,
        null,
        this);
  }

  /** Returns what happens in this step, as a clause. */
  public String describe(String clone) {
    return "%s %s on %s".formatted(clone, hasStopped ? "starts" : "stops", node);
  }

  /** Returns the bans of this step. */
  List<LocationConstraint> toBans(String clone) {
    List<LocationConstraint> bans = new ArrayList<>();
    spares.forEach(spare -> bans.add(ban(clone, null, spare)));
    if (!hasStopped) {
      bans.add(ban(clone, null, node));
    }
    if (isAtPrimary()) {
      hosts.stream()
          .filter(host -> !host.equals(node))
          .forEach(host -> bans.add(ban(clone, Role.PROMOTED, host)));
    }
    return bans;
  }

  private static LocationConstraint ban(String clone, @Nullable Role role, String node) {
    String id = SwitchoverConstraint.RESTART.idFor(clone, node);
    return new LocationConstraint(
        id, clone, null, List.of(), role, node, Score.MINUS_INFINITY, List.of(), null);
  }
}
