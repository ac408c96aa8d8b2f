package dev.drover.change;

import dev.drover.model.plan.Outage;
import java.util.Set;

/**
 * Says which running services a change must not leave down.
 *
 * @param exempt the services that may be down all the same, and that a file may omit
 */
public record OutageLimit(Source source, Set<String> exempt) {
  public static final OutageLimit NONE = new OutageLimit(Source.NONE, Set.of());
  public static final OutageLimit OF_SAFE_MOVE = new OutageLimit(Source.SAFE_MOVE, Set.of());

  /** Lists what can forbid outages. */
  public enum Source {
    NONE,
    /** {@code --safe} with a move or ban. */
    SAFE_MOVE,
    /** {@code --no-outage}. */
    OPTION
  }

  /** Whether the operator has given {@code --no-outage}. */
  public boolean isRequested() {
    return source == Source.OPTION;
  }

  boolean forbids(Outage outage) {
    return source != Source.NONE && !exempt.contains(outage.service());
  }
}
