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

  /** Returns the part that concerns some services. */
  public Autostarts limitedTo(Set<String> services) {
    return new Autostarts(
        atBoot.stream().filter(services::contains).toList(),
        starters.stream().filter(starter -> services.contains(starter.unit())).toList());
  }
}
