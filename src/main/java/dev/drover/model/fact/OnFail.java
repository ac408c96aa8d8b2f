package dev.drover.model.fact;

import java.util.Comparator;
import java.util.Locale;
import java.util.Optional;

/**
 * Lists the responses to a failure. Their order has no meaning: if several apply, {@link
 * #overrules} decides how the resource is recovered.
 */
public enum OnFail {
  /**
   * The resource is stopped, and may no longer run on the node. This is {@code on-fail: migrate}.
   */
  BAN(Recovery.STOP_RESOURCE, Exclusion.RESOURCE_ON_NODE),
  /** The cluster no longer starts, stops or moves the resource. */
  BLOCK(Recovery.WAIT_FOR_OPERATOR, Exclusion.NONE),
  /** The resource is demoted without a stop, and may then be promoted again. */
  DEMOTE(Recovery.DEMOTE_RESOURCE, Exclusion.NONE),
  /** The node is fenced. */
  FENCE(Recovery.FENCE_NODE, Exclusion.WHOLE_NODE),
  /** The operation counts as successful. */
  IGNORE(Recovery.NONE, Exclusion.NONE),
  /** The connection is stopped, and its remote node is fenced if fencing is enabled. */
  RESET_REMOTE(Recovery.RESET_REMOTE_NODE, Exclusion.NONE),
  /** The resource is stopped, and started on this node or another one. */
  RESTART(Recovery.STOP_RESOURCE, Exclusion.NONE),
  /** The resource inside which this one runs is restarted. */
  RESTART_CONTAINER(Recovery.STOP_CONTAINER, Exclusion.NONE),
  /** The resource is stopped, and the node is in standby. */
  STANDBY(Recovery.STOP_RESOURCE, Exclusion.WHOLE_NODE),
  /** The resource is stopped, and stays stopped until the failure is cleaned up or expires. */
  STOP(Recovery.STOP_RESOURCE, Exclusion.RESOURCE_EVERYWHERE);

  /**
   * Lists the ways to end a failure. Each one makes those before it unnecessary, or forbids them.
   * Only fencing overrules the wait for an operator, because the node can no longer be trusted.
   */
  private enum Recovery {
    NONE,
    DEMOTE_RESOURCE,
    STOP_RESOURCE,
    RESET_REMOTE_NODE,
    STOP_CONTAINER,
    WAIT_FOR_OPERATOR,
    FENCE_NODE
  }

  /** Lists what stays ruled out after the recovery, by how many resources and nodes it affects. */
  private enum Exclusion {
    NONE,
    RESOURCE_ON_NODE,
    RESOURCE_EVERYWHERE,
    WHOLE_NODE
  }

  private static final Comparator<OnFail> PRECEDENCE =
      Comparator.<OnFail, Recovery>comparing(response -> response.recovery)
          .thenComparing(response -> response.exclusion);

  private final Recovery recovery;
  private final Exclusion exclusion;

  OnFail(Recovery recovery, Exclusion exclusion) {
    this.recovery = recovery;
    this.exclusion = exclusion;
  }

  /** Reads a value of the option {@code on-fail}, ignoring its case. */
  public static Optional<OnFail> parse(String text) {
    return switch (text.toLowerCase(Locale.ROOT)) {
      case "block" -> Optional.of(BLOCK);
      case "demote" -> Optional.of(DEMOTE);
      case "fence" -> Optional.of(FENCE);
      case "ignore", "nothing" -> Optional.of(IGNORE);
      case "migrate" -> Optional.of(BAN);
      case "restart" -> Optional.of(RESTART);
      case "restart-container" -> Optional.of(RESTART_CONTAINER);
      case "standby" -> Optional.of(STANDBY);
      case "stop" -> Optional.of(STOP);
      default -> Optional.empty();
    };
  }

  /** Whether the response still applies after the resource has been stopped or has recovered. */
  public boolean isLasting() {
    return exclusion != Exclusion.NONE;
  }

  /**
   * Whether this response decides the recovery if the other one applies too. The more thorough
   * recovery wins; between equal ones, the response that rules out more.
   */
  public boolean overrules(OnFail other) {
    return PRECEDENCE.compare(this, other) > 0;
  }
}
