package dev.drover.model.status;

import java.util.List;
import java.util.Set;

/**
 * The services that a machine starts without the cluster.
 *
 * @param atBoot the units and Compose projects that it starts at boot
 * @param starters the units that start other ones
 */
public record Autostarts(List<String> atBoot, List<UnitStarter> starters) {
  public static final Autostarts NONE = new Autostarts(List.of(), List.of());

  private static final String SCRIPT_PREFIX = "init.d/";

  /** Returns the further entry of {@link #atBoot} for a unit that also has an init script. */
  public static String initScriptOf(String unit) {
    return SCRIPT_PREFIX + unit;
  }

  /** Whether a unit that starts at boot has an init script, which {@code service:} prefers. */
  public boolean hasInitScript(String unit) {
    return atBoot.contains(initScriptOf(unit));
  }

  /** Returns the part that concerns some services. */
  public Autostarts limitedTo(Set<String> services) {
    return new Autostarts(
        atBoot.stream().filter(name -> services.contains(name.replace(SCRIPT_PREFIX, ""))).toList(),
        starters.stream().filter(starter -> services.contains(starter.unit())).toList());
  }
}
