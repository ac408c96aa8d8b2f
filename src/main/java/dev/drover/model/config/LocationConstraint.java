package dev.drover.model.config;

import dev.drover.model.Role;
import dev.drover.model.Score;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * States where a resource may or should run.
 *
 * <p>Exactly one of {@code resource}, {@code pattern} and {@code sets} selects the resources.
 * Either {@code node} and {@code score}, or {@code rules}, select the nodes.
 *
 * @param pattern a POSIX extended regular expression for resource names; a leading {@code !}
 *     negates it
 * @param role the role to which the constraint applies; null for all
 * @param discovery {@code always}, {@code never} or {@code exclusive}; null for {@code always}
 */
public record LocationConstraint(
    String id,
    @Nullable String resource,
    @Nullable String pattern,
    List<ResourceSet> sets,
    @Nullable Role role,
    @Nullable String node,
    @Nullable Score score,
    List<LocationRule> rules,
    @Nullable String discovery) {
  /** Begins the ids of constraints that commands of Drover add to the configuration. */
  public static final String COMMAND_ID = "amended";

  private static final Pattern COMMAND_IDS =
      Pattern.compile("(" + COMMAND_ID + "|cli-prefer|cli-ban)-.+");

  /** In the id of any other move, the name of a resource follows the first hyphen. */
  private static final String DEPARTURE_PREFIX = COMMAND_ID + "--departure-";

  /** Returns the id of the ban by which a move without a target makes a resource leave a node. */
  public static String idOfDeparture(String resource, String node) {
    return DEPARTURE_PREFIX + resource + "-on-" + node;
  }

  /** Returns whether this is the id of such a ban, which ends with its move. */
  public static boolean isDeparture(String id) {
    return id.startsWith(DEPARTURE_PREFIX);
  }

  /**
   * Returns whether a command that moves or bans a resource made the constraint with this id, of
   * Drover or of Pacemaker.
   */
  public static boolean isMadeByCommand(String id) {
    return COMMAND_IDS.matcher(id).matches();
  }

  /**
   * Gives a score to every node that meets a condition.
   *
   * @param score null if {@code scoreAttribute} provides the score
   * @param scoreAttribute the node attribute that contains the score, or null
   * @param role the role to which the rule applies; null for all
   */
  public record LocationRule(
      String id,
      @Nullable Score score,
      @Nullable String scoreAttribute,
      @Nullable Role role,
      ConditionExpression condition) {}

  public LocationConstraint withRules(List<LocationRule> newRules) {
    return new LocationConstraint(
        id, resource, pattern, sets, role, node, score, newRules, discovery);
  }
}
