package dev.drover.explanation.reason;

import dev.drover.model.Score;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The score of a resource for a node, which is the sum of the parts.
 *
 * @param unit the outermost resource around the one that has the score
 */
public record NodeScore(String unit, String node, Score total, List<Part> parts) {
  /** Lists where parts of scores come from. */
  public enum Origin {
    CONSTRAINT,
    MOVE_COMMAND,
    BAN_COMMAND,
    SWITCHOVER,
    FAILED_SWITCHOVER,
    STICKINESS,
    DEFAULT_STICKINESS,
    NODE,
    AGENT,
    CAPACITY,
    INSTANCE_LIMIT,
    OTHER_RESOURCE,
    OWN_RULE,
    BUILT_IN_RULE,
    SEPARATION,
    COLOCATION,
    ANTI_COLOCATION
  }

  /**
   * What contributes to scores. It is the same on each node.
   *
   * @param name the constraint, attribute or rule, or the reason that a built-in rule gives; empty
   *     if there is none
   * @param other the other resource of a colocation; otherwise empty
   * @param owners the dependents from which the score is passed on; empty if it is the resource's
   *     own
   * @param unit the outermost resource around the owners
   */
  public record Factor(Origin origin, String name, String other, List<String> owners, String unit) {
    public boolean isStickiness() {
      return origin == Origin.STICKINESS || origin == Origin.DEFAULT_STICKINESS;
    }

    /** Whether both come from the same constraint or rule, or are the stickiness of one unit. */
    boolean hasSameSource(Factor that) {
      if (isStickiness()) {
        return that.isStickiness() && unit.equals(that.unit);
      }
      boolean isNamedSetting =
          origin == Origin.CONSTRAINT
              || origin == Origin.OWN_RULE
              || (isColocation() && !name.isEmpty());
      boolean hasSameOrigin = origin == that.origin || (isColocation() && that.isColocation());
      return hasSameOrigin
          && name.equals(that.name)
          && (isNamedSetting || (unit.equals(that.unit) && other.equals(that.other)));
    }

    private boolean isColocation() {
      return origin == Origin.COLOCATION || origin == Origin.ANTI_COLOCATION;
    }
  }

  /**
   * One part of a score.
   *
   * @param key a short name for programs
   * @param notes the values on this node that led to the score
   * @param facts the facts behind it
   * @param behind the ban or rule of a dependent that a colocation has scaled; empty if none
   * @param separation the colocation that has reversed this score of a dependent; null if none
   */
  public record Part(
      Factor factor,
      String key,
      List<Reason> notes,
      Score score,
      List<Object> facts,
      List<Part> behind,
      @Nullable Factor separation) {
    public Part(Factor factor, String key, List<Reason> notes, Score score, List<Object> facts) {
      this(factor, key, notes, score, facts, List.of(), null);
    }
  }

  /** Returns the score that the node would have without bans and stickiness. */
  public Score preference() {
    return parts.stream()
        .filter(part -> !part.score.isMinusInfinity() && !part.factor.isStickiness())
        .map(Part::score)
        .reduce(Score.ZERO, Score::plus);
  }
}
