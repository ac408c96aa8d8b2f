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
  private static final String UMBRELLA_PREFIX = "umbrella/";

  /** Returns the further entry of {@link #atBoot} for a unit that also has an init script. */
  public static String initScriptOf(String unit) {
    return SCRIPT_PREFIX + unit;
  }

  /** Whether a unit that starts at boot has an init script, which {@code service:} prefers. */
  public boolean hasInitScript(String unit) {
    return atBoot.contains(initScriptOf(unit));
  }

  /** Returns the further entry of {@link #atBoot} for a unit whose service runs in other units. */
  public static String umbrellaOf(String unit) {
    return UMBRELLA_PREFIX + unit;
  }

  /** Whether a unit that starts at boot is a target, or runs its service in other units. */
  public boolean isUmbrella(String unit) {
    return unit.endsWith(".target") || atBoot.contains(umbrellaOf(unit));
  }

  /** Returns the part that concerns some services. */
  public Autostarts limitedTo(Set<String> services) {
    return new Autostarts(
        atBoot.stream().filter(entry -> services.contains(serviceOf(entry))).toList(),
        starters.stream().filter(starter -> services.contains(starter.unit())).toList());
  }

  private static String serviceOf(String entry) {
    return entry.replace(SCRIPT_PREFIX, "").replace(UMBRELLA_PREFIX, "");
  }
}
