package dev.drover.change;

import dev.drover.format.InputException;
import dev.drover.format.Prose;
import dev.drover.format.ShellCommand;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.RemoteNodes;
import dev.drover.model.config.ResourceConfig;
import dev.drover.model.status.PromotionScoreAttribute;
import dev.drover.rules.source.StoredRules;
import dev.drover.state.ConfigurationOverride;
import dev.drover.state.ConfigurationOverride.Overrides;
import dev.drover.state.EligibilityRecord;
import dev.drover.state.ListedNodes;
import dev.drover.state.OperatorRevocation;
import dev.drover.state.PolicyHistory;
import dev.drover.state.PolicyRevision;
import dev.drover.state.StopOption;
import dev.drover.transport.peer.NodeList;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What must change so that a cluster becomes as in a backup. Operators who were removed since then
 * stay removed, each {@linkplain StopOption stop} is kept, and a configured cluster keeps what it
 * knows about the disks of DRBD.
 *
 * @param overrides those to make, and removals of others
 * @param keptStops the overrides that keep the stops which the backup would end
 * @param records the records of eligibility in the cluster or the backup, which are voided
 * @param voiding the changes that void them
 * @param revisions those of the backup's policy that are added to the cluster's history
 */
public record RestorePlan(
    boolean hasNewConfiguration,
    boolean hasNewRules,
    List<ConfigurationOverride> overrides,
    List<ConfigurationOverride> keptStops,
    List<EligibilityRecord> records,
    List<ConfigurationOverride> voiding,
    List<PolicyRevision> revisions) {
  /**
   * Compares a cluster with a backup.
   *
   * @param nodes the cluster's list, which a restore keeps; null if its nodes were never changed
   */
  public static RestorePlan create(
      ClusterBackup present, ClusterBackup backup, @Nullable NodeList nodes)
      throws IOException, InputException {
    Configuration configuration =
        ListedNodes.applyTo(
            new ShownConfiguration(0, backup.configuration()).configuration(), nodes);
    List<EligibilityRecord> records =
        findRecords(present, backup, configuration).stream()
            .filter(record -> configuration.findResource(record.primitive()).isPresent())
            .toList();
    List<ConfigurationOverride> overrides = new ArrayList<>();
    for (ConfigurationOverride override : present.overrides()) {
      if (!OperatorRevocation.isRevocation(override)
          && !outlastsRestore(override)
          && !DrbdFencing.isMark(override)
          && !EligibilityRecord.isPart(override)
          && !isScoreOfAny(records, override)
          && backup.overrides().stream().noneMatch(override::hasSameSubject)) {
        overrides.add(override.removal());
      }
    }
    for (ConfigurationOverride override : backup.overrides()) {
      if (hasSubject(configuration, override)
          && !KeptStops.covers(lastingStops(present), override)
          && !belongsToAny(records, override)
          && !isScoreOfAny(records, override)
          && (present.configuration().isBlank() || !DrbdFencing.isMark(override))
          && present.overrides().stream().noneMatch(other -> isSame(override, other))) {
        overrides.add(override);
      }
    }
    Configuration stored =
        ListedNodes.applyTo(
            new ShownConfiguration(0, present.configuration()).configuration(), nodes);
    List<ConfigurationOverride> lasting = withoutOwned(present.overrides());
    List<ConfigurationOverride> keptStops =
        KeptStops.find(
            new Overrides(lasting).apply(stored),
            backup.configuration().isBlank() ? stored : configuration,
            Overrides.change(lasting, overrides, 0));
    overrides.removeIf(override -> keptStops.stream().anyMatch(override::hasSameSubject));
    return new RestorePlan(
        !backup.configuration().isBlank()
            && !present.configuration().equals(backup.configuration()),
        !present.rules().equals(backup.rules()),
        overrides,
        keptStops,
        records,
        toVoiding(records, RemoteNodes.declaredIn(configuration)),
        findMissingRevisions(present.policyHistory(), backup.policyHistory()));
  }

  /** Returns the revisions to which the cluster could not roll back without the backup. */
  private static List<PolicyRevision> findMissingRevisions(
      @Nullable PolicyHistory present, @Nullable PolicyHistory saved) {
    if (present == null || saved == null) {
      return List.of();
    }
    return present.findMissing(saved).stream()
        .filter(revision -> present.find(revision.fingerprint()).isEmpty())
        .toList();
  }

  /** A restart ends its own stop. The maintenance of an interrupted restore ends with this one. */
  private static boolean outlastsRestore(ConfigurationOverride override) {
    return StopOption.isStop(override)
        && (override.owner() == null
            || override.kind() == ConfigurationOverride.Kind.RESOURCE_OPTION);
  }

  /** Returns the overrides that are an operator's stops. */
  static List<ConfigurationOverride> lastingStops(ClusterBackup state) {
    return withoutOwned(state.overrides()).stream().filter(StopOption::isStop).toList();
  }

  private static List<ConfigurationOverride> withoutOwned(List<ConfigurationOverride> overrides) {
    return overrides.stream().filter(each -> each.owner() == null).toList();
  }

  /** A backup may be older than the first record of its agent. */
  private static List<EligibilityRecord> findRecords(
      ClusterBackup present, ClusterBackup backup, Configuration configuration) {
    Stream<String> recorded =
        Stream.concat(present.overrides().stream(), backup.overrides().stream())
            .filter(EligibilityRecord::isVersion)
            .map(EligibilityRecord::primitiveOf);
    Stream<String> recording =
        configuration.allResources().filter(EligibilityRecord::isKeptBy).map(ResourceConfig::id);
    return Stream.concat(recorded, recording)
        .distinct()
        .map(primitive -> EligibilityRecord.of(present.overrides(), primitive))
        .toList();
  }

  private static boolean belongsToAny(
      List<EligibilityRecord> records, ConfigurationOverride override) {
    return EligibilityRecord.isPart(override)
        && records.stream()
            .anyMatch(record -> record.primitive().equals(EligibilityRecord.primitiveOf(override)));
  }

  /** An old score could demote the running primary, and with void marks nothing would follow. */
  private static boolean isScoreOfAny(
      List<EligibilityRecord> records, ConfigurationOverride override) {
    return override.kind() == ConfigurationOverride.Kind.NODE_ATTRIBUTE
        && records.stream()
            .map(record -> PromotionScoreAttribute.of(record.primitive()))
            .anyMatch(override.name()::equals);
  }

  /** Returns the changes that void the records, each with its new version and its marks. */
  private static List<ConfigurationOverride> toVoiding(
      List<EligibilityRecord> records, Configuration configuration) {
    return records.stream()
        .flatMap(record -> record.toVoiding(UUID.randomUUID().toString(), configuration).stream())
        .toList();
  }

  /** Returns whether a configuration contains what an override is about. */
  private static boolean hasSubject(Configuration configuration, ConfigurationOverride override) {
    return switch (override.kind()) {
      case CLUSTER_OPTION -> true;
      case NODE_ATTRIBUTE -> configuration.findNode(override.target()).isPresent();
      case RESOURCE_OPTION -> configuration.findResource(override.target()).isPresent();
      case LOCATION ->
          configuration.findResource(override.target()).isPresent()
              && configuration.findNode(override.name()).isPresent();
    };
  }

  private static boolean isSame(ConfigurationOverride one, ConfigurationOverride other) {
    return one.hasSameSubject(other)
        && one.role() == other.role()
        && Objects.equals(one.owner(), other.owner())
        && String.valueOf(one.value()).equals(String.valueOf(other.value()))
        && String.valueOf(one.endsAt()).equals(String.valueOf(other.endsAt()));
  }

  /** Returns lines about everything but the configuration file. */
  List<String> describe(ClusterBackup present, ClusterBackup backup) {
    List<String> lines = new ArrayList<>(overrides.isEmpty() ? List.of() : List.of("Overrides:"));
    overrides.forEach(override -> lines.add("  " + override.describe()));
    Overrides.change(lastingStops(present), keptStops, 0).stream()
        .filter(stop -> !KeptStops.covers(backup.overrides(), stop))
        .forEach(stop ->
            lines.add(
                "%s, which only `%s` ends."
                    .formatted(StopOption.describe(stop), StopCommands.toEnd(stop))));
    records.forEach(record ->
        lines.add(
            "Eligibility:\n  no node is eligible for the promotion of %s, until its primary renews the record, or all its servers have compared their data"
                .formatted(record.primitive())));
    if (hasNewRules) {
      int files = new StoredRules(backup.rules()).withoutStamp().entries().size();
      lines.add(
          "Rules:\n  " + (files == 0 ? "the built-in rules" : files + " files from the backup"));
    }
    if (!revisions.isEmpty()) {
      lines.add(
          "History of the policy:\n  "
              + Prose.count(revisions.size(), "revision")
              + " from the backup");
    }
    if (isEmpty()) {
      lines.add("The cluster already matches the backup.");
    }
    for (String ticket : backup.grantedTickets()) {
      if (!present.grantedTickets().contains(ticket)) {
        lines.add("The ticket %s was granted. If no other cluster has it now:".formatted(ticket));
        lines.add("  $ drover ticket grant " + ShellCommand.quote(ticket));
      }
    }
    return lines;
  }

  public boolean isEmpty() {
    return !hasNewConfiguration
        && !hasNewRules
        && overrides.isEmpty()
        && keptStops.isEmpty()
        && records.isEmpty()
        && revisions.isEmpty();
  }
}
