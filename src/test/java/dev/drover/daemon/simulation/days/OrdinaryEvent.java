package dev.drover.daemon.simulation.days;

import dev.drover.daemon.simulation.Step;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The events that every operator meets sooner or later, as steps of a story. In them, {@code host}
 * is the active machine, and {@code bystander} its first backup.
 */
enum OrdinaryEvent {
  REBOOT_ACTIVE("0s reboot host"),
  REBOOT_BACKUP("0s reboot bystander"),
  REBOOT_WITNESS(ShippedCluster::hasWitness, "0s reboot q"),
  POWER_LOSS_ACTIVE("0s power-loss host for 45s"),
  POWER_LOSS_BACKUP("0s power-loss bystander for 45s"),
  POWER_LOSS_WITNESS(ShippedCluster::hasWitness, "0s power-loss q for 45s"),
  /** The management controller loses power with its machine. */
  BLACKOUT_ACTIVE("0s device-fails host for 45s", "0s power-loss host for 45s"),
  BLACKOUT_BACKUP("0s device-fails host for 45s", "0s power-loss bystander for 45s"),
  UPGRADE_ACTIVE("0s restart host"),
  UPGRADE_BACKUP("0s restart bystander"),
  UPGRADE_WITNESS(ShippedCluster::hasWitness, "0s restart q"),
  DAEMON_CRASH_ACTIVE("0s kill-daemon host"),
  DAEMON_CRASH_BACKUP("0s kill-daemon bystander"),
  SWITCH_5S("0s switch-outage host for 5s"),
  SWITCH_20S("0s switch-outage host for 20s"),
  SWITCH_60S("0s switch-outage host for 60s"),
  CABLE_ACTIVE("0s isolate host for 45s"),
  CABLE_BACKUP("0s isolate bystander for 45s"),
  /** The members lose each other, and both still reach the fencing devices. */
  SPLIT(OrdinaryEvent::isPairWithFencing, "0s separate MEMBERS for 45s"),
  SLOW_DEVICES("0s device-is-slow host 5 for 70s"),
  FULL_DISK_ACTIVE("0s fill-disk host for 45s"),
  FULL_DISK_BACKUP("0s fill-disk bystander for 45s"),
  STALLED_DISK_ACTIVE("0s hang-disk host for 20s"),
  STALLED_DISK_BACKUP("0s hang-disk bystander for 20s"),
  STANDBY_ACTIVE("0s standby host for 20s"),
  STANDBY_BACKUP("0s standby bystander for 20s"),
  MAINTENANCE_ACTIVE("0s maintenance host for 20s"),
  MAINTENANCE_BACKUP("0s maintenance bystander for 20s"),
  MOVE("0s move-and-clear bystander MOVED for 20s"),
  SWITCHOVER_TO_BROKEN_BACKUP(
      "0s agent-fails bystander ACTIVATION for 45s", "0s switchover bystander MOVED for 20s"),
  CLEANUP("0s cleanup host SERVICE"),
  UNRELATED_CHANGE("0s configure host extra-resource"),
  CRASH("0s kill-instance host SERVICE"),
  CRASH_AND_SLOW_START("0s start-slowly host SERVICE for 40s", "0s kill-instance host SERVICE"),
  BYSTANDER_CRASHES_TWICE(
      OrdinaryEvent::hasBystander,
      "0s kill-instance BESIDE BYSTANDER",
      "15s kill-instance BESIDE BYSTANDER"),
  BYSTANDER_CANNOT_START(
      OrdinaryEvent::hasBystander,
      "0s agent-fails BESIDE start:BYSTANDER for 45s",
      "0s kill-instance BESIDE BYSTANDER"),
  FOREIGN_START(OrdinaryEvent::hasSingleValidator, "0s foreign-start bystander SERVICE"),
  HANG_ACTIVE(OrdinaryEvent::hasChain, "0s hang-service host SERVICE"),
  HANG_BACKUP(OrdinaryEvent::hasChain, "0s hang-service bystander BYSTANDER"),
  CHECK_UNANSWERED(OrdinaryEvent::hasChain, "0s checks-fail host for 4s"),
  HALT(OrdinaryEvent::hasChain, "0s halt-chain host for 100s"),
  HALT_ACTIVE_AHEAD(OrdinaryEvent::hasChain, "0s halt-chain host ahead for 100s"),
  HALT_BACKUP_AHEAD(OrdinaryEvent::hasChain, "0s halt-chain bystander ahead for 100s"),
  LAGGING_BACKUP(OrdinaryEvent::hasChain, "0s lag bystander for 70s"),
  LOST_DATABASE_ACTIVE(OrdinaryEvent::hasChain, "0s lose-database host for 180s"),
  LOST_DATABASE_BACKUP(OrdinaryEvent::hasChain, "0s lose-database bystander for 150s");

  /** The events that come in pairs in the clusters without a validator: about one of each kind. */
  private static final Set<OrdinaryEvent> BASIC =
      EnumSet.of(
          REBOOT_ACTIVE,
          POWER_LOSS_ACTIVE,
          POWER_LOSS_BACKUP,
          UPGRADE_ACTIVE,
          DAEMON_CRASH_BACKUP,
          SWITCH_5S,
          SWITCH_20S,
          SPLIT,
          SLOW_DEVICES,
          FULL_DISK_ACTIVE,
          STANDBY_ACTIVE,
          MOVE,
          SWITCHOVER_TO_BROKEN_BACKUP,
          UNRELATED_CHANGE,
          CRASH_AND_SLOW_START,
          BYSTANDER_CANNOT_START);

  private final Predicate<ShippedCluster> applies;
  private final String lines;

  OrdinaryEvent(String... lines) {
    this(cluster -> true, lines);
  }

  OrdinaryEvent(Predicate<ShippedCluster> applies, String... lines) {
    this.applies = applies;
    this.lines = String.join("\n", lines);
  }

  /** Returns the events that can happen to a cluster. */
  static List<OrdinaryEvent> of(ShippedCluster cluster) {
    return Stream.of(values()).filter(event -> event.applies.test(cluster)).toList();
  }

  /** Returns those of them that are combined in pairs. */
  static List<OrdinaryEvent> inPairsOf(ShippedCluster cluster) {
    return of(cluster).stream()
        .filter(event -> cluster.isValidator() || BASIC.contains(event))
        .toList();
  }

  private static boolean isPairWithFencing(ShippedCluster cluster) {
    return cluster.file().nodeNames().size() == 2
        && !cluster.hasWitness()
        && cluster.file().markedServices().isEmpty();
  }

  private static boolean hasBystander(ShippedCluster cluster) {
    return cluster.service.bystander() != null;
  }

  /** Only the files of validators ask systemd to refuse a foreign start. */
  private static boolean hasSingleValidator(ShippedCluster cluster) {
    return cluster.isValidator() && !cluster.file().isCloned(cluster.service.main());
  }

  private static boolean hasChain(ShippedCluster cluster) {
    return !cluster.file().chainServices().isEmpty();
  }

  /** Returns a call without which a backup cannot take the service over. */
  private static String activationOf(ShippedCluster cluster) {
    return cluster.service.parts().stream()
        .filter(part -> !cluster.file().isCloned(part))
        .findFirst()
        .map(part -> "start:" + part)
        .orElse("promote:" + cluster.service.main());
  }

  /** Returns the steps of this event in a cluster, if it begins at a time. */
  List<Step> steps(ShippedCluster cluster, long atMillis) {
    ShippedCluster.Service service = cluster.service;
    return lines
        .replace("SERVICE", service.main())
        .replace("ACTIVATION", activationOf(cluster))
        .replace("MEMBERS", String.join(" ", cluster.file().nodeNames()))
        .replace("MOVED", service.movedResource())
        .replace("BYSTANDER", Objects.requireNonNullElse(service.bystander(), ""))
        .replace("BESIDE", cluster == ShippedCluster.RELIEVE_BUSY_NODE ? Step.HOST : Step.BYSTANDER)
        .lines()
        .map(Step::parse)
        .map(step ->
            new Step(
                atMillis + step.atMillis(),
                step.trigger(),
                step.kind(),
                step.node(),
                step.argument(),
                step.durationMillis()))
        .toList();
  }
}
