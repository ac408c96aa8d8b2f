package dev.drover.verification.settings;

import dev.drover.model.AgentId;
import dev.drover.model.Role;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.MigrationPhase;
import dev.drover.model.config.ResourceConfig;
import dev.drover.model.config.SettingSet;
import dev.drover.model.fact.Finding;
import dev.drover.model.fact.Finding.Severity;
import dev.drover.model.fact.Finding.SubjectKind;
import dev.drover.model.fact.ValueParser;
import dev.drover.model.guard.GuardedUnits;
import dev.drover.model.signer.SignerConfig;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.NodeFlag;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Finds services that lack their guard against foreign starts. */
final class GuardCheck {
  /** An OCF agent is left out, because that is typically the address beside a guarded unit. */
  private static final Set<String> UNGUARDED_STANDARDS = Set.of("compose", "lsb");

  private GuardCheck() {}

  /** Finds the services that inherit the option together with a unit, but cannot be guarded. */
  static Stream<Finding> checkHeirs(Configuration configuration) {
    return Stream.concat(
        checkHeirs(configuration.resourceDefaults(), configuration.resources()),
        configuration
            .allResources()
            .flatMap(resource -> checkHeirs(resource.meta(), resource.members())));
  }

  private static Stream<Finding> checkHeirs(
      List<SettingSet> options, List<ResourceConfig> members) {
    boolean guardsUnit =
        members.stream()
                .flatMap(ResourceConfig::selfAndDescendants)
                .flatMap(member -> Stream.ofNullable(member.agent()))
                .anyMatch(AgentId::mayBeUnit)
            && ValueParser.isTrue(
                SettingSet.combine(options).getOrDefault(GuardedUnits.OPTION, ""));
    if (!guardsUnit) {
      return Stream.empty();
    }
    return heirsAmong(members)
        .filter(
            heir -> heir.agent() != null && UNGUARDED_STANDARDS.contains(heir.agent().standard()))
        .map(heir ->
            unguarded(
                    SubjectKind.RESOURCE,
                    heir.id(),
                    "it inherits `%s`, which applies only to a systemd unit"
                        .formatted(GuardedUnits.OPTION))
                .withRemedy(
                    "run the service as a systemd unit, or set the option to `false` for it"));
  }

  private static Stream<ResourceConfig> heirsAmong(List<ResourceConfig> members) {
    return members.stream()
        .filter(member -> !SettingSet.combine(member.meta()).containsKey(GuardedUnits.OPTION))
        .flatMap(member -> Stream.concat(Stream.of(member), heirsAmong(member.members())));
  }

  /** Finds the units that sign as soon as they run, and whose guard is turned off. */
  static Stream<Finding> checkSigners(Configuration configuration) {
    if (MigrationPhase.of(configuration) == MigrationPhase.STARTED) {
      return Stream.empty();
    }
    Set<String> guarded = GuardedUnits.of(configuration).keySet();
    return SignerConfig.in(configuration).stream()
        .filter(signer -> signer.role() == Role.STARTED && !guarded.contains(signer.resource()))
        .flatMap(signer -> configuration.findResource(signer.resource()).stream())
        .filter(signer -> signer.agent() != null && signer.agent().mayBeUnit())
        .map(signer ->
            Finding.of(
                    IneffectiveSettings.PROTECTION_ABSENT,
                    SubjectKind.RESOURCE,
                    signer.id(),
                    "it signs, but has no guard against foreign starts",
                    "systemd or a container engine can start it on the backup, where it signs twice")
                .withSeverity(Severity.DANGER)
                .withRemedy("set `%s: true` for it".formatted(GuardedUnits.OPTION)));
  }

  /** Finds the nodes that have reported a guard as missing or ineffective. */
  static Stream<Finding> checkNodes(ClusterState state) {
    if (GuardedUnits.of(state.configuration()).isEmpty() && !hasProject(state.configuration())) {
      return Stream.empty();
    }
    return state.status().nodes().stream()
        .filter(node -> node.belongsToCluster() && node.get(NodeFlag.START_GUARD_FAILURE) != null)
        .map(node ->
            unguarded(
                    SubjectKind.NODE,
                    node.name(),
                    "it cannot prevent foreign starts (%s)"
                        .formatted(node.get(NodeFlag.START_GUARD_FAILURE)))
                .withRemedy("remove that cause; the node tries again within a minute"));
  }

  private static boolean hasProject(Configuration configuration) {
    return configuration
        .allResources()
        .flatMap(resource -> Stream.ofNullable(resource.agent()))
        .anyMatch(AgentId::isComposeProject);
  }

  private static Finding unguarded(SubjectKind kind, String subject, String problem) {
    return Finding.of(
            IneffectiveSettings.PROTECTION_ABSENT,
            kind,
            subject,
            problem,
            "the protection is absent")
        .withSeverity(Severity.DANGER);
  }
}
