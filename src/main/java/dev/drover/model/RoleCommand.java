package dev.drover.model;

import java.util.Locale;

/** The commands that give roles to a service whose agent has none. They are resource options. */
public enum RoleCommand {
  PROMOTE,
  DEMOTE,
  /** Prints the present role. */
  QUERY;

  public static final String PREFIX = "drover-role.";

  /** Returns the key in a cluster file. */
  public String key() {
    return name().toLowerCase(Locale.ROOT);
  }

  public String option() {
    return PREFIX + key();
  }
}
