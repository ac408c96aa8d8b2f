package dev.drover.model.config;

import java.util.stream.Stream;

/**
 * Lists the location constraints that a switchover adds beside the move that was requested, and
 * those of a rolling restart.
 */
public enum SwitchoverConstraint {
  /** Lets a service that fails on the target prefer its former node to a third one. */
  WAY_BACK("back"),
  /** Moves or bans a service in order to return it. */
  RETURN("return"),
  /** Has the score 0, and tells the rules to which node the role of a database is switched. */
  NEW_PRIMARY("primary"),

  /** Stops one instance of a clone, or keeps the others where they are meanwhile. */
  RESTART("restart");

  private final String prefix;

  SwitchoverConstraint(String word) {
    // In the id of an operator's move, the name of a resource follows the first hyphen.
    prefix = LocationConstraint.COMMAND_ID + "--" + word + "-";
  }

  /** Returns the id of such a constraint. */
  public String idFor(String resource, String node) {
    return prefix + resource + "-on-" + node;
  }

  /** Whether an id is that of such a constraint. */
  public boolean matches(String id) {
    return id.startsWith(prefix);
  }

  /** Whether an id is that of any of these constraints. */
  public static boolean anyMatches(String id) {
    return Stream.of(values()).anyMatch(kind -> kind.matches(id));
  }

  /** Whether an id is that of a {@link #NEW_PRIMARY}. */
  public static boolean marksNewPrimary(String id) {
    return NEW_PRIMARY.matches(id);
  }
}
