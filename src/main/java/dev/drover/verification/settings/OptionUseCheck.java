package dev.drover.verification.settings;

import dev.drover.format.OptionCatalogue;
import dev.drover.format.OptionDefinition;
import dev.drover.format.OptionDefinition.OptionScope;
import dev.drover.format.OptionDefinition.OptionType;
import dev.drover.format.OptionUse;
import dev.drover.model.AgentId;
import dev.drover.model.DurationParser;
import dev.drover.model.ResourceKind;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.ContainerConfig;
import dev.drover.model.config.RemoteNodes;
import dev.drover.model.config.ResourceConfig;
import dev.drover.model.config.ResourceConfig.GuestNodeConfig;
import dev.drover.model.config.ResourceConfig.OperationConfig;
import dev.drover.model.config.SettingSet;
import dev.drover.model.fact.Finding;
import dev.drover.model.fact.Finding.Severity;
import dev.drover.model.fact.ValueParser;
import dev.drover.model.signer.SignerConfig;
import dev.drover.verification.settings.SettingPlace.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds options that are set where the catalogue says that they do not apply. */
final class OptionUseCheck {
  private final Configuration configuration;
  private final RemoteNodes remoteNodes;
  private final Set<String> signers;

  OptionUseCheck(Configuration configuration) {
    this.configuration = configuration;
    this.remoteNodes = RemoteNodes.of(configuration);
    this.signers =
        SignerConfig.in(configuration).stream()
            .map(SignerConfig::resource)
            .collect(Collectors.toSet());
  }

  /** Checks an option within its scope. Those of Pacemaker alone are reported together. */
  Optional<Finding> check(PlacedSetting setting, OptionDefinition option) {
    OptionUse use = option.use();
    boolean awaitsResources =
        setting.place().kind() == Kind.RESOURCE_DEFAULTS && configuration.resources().isEmpty();
    if (use.target() == OptionUse.Target.NOWHERE
        || awaitsResources
        || asksForNothing(setting, option)) {
      return Optional.empty();
    }
    if (!reaches(setting.place(), use.target())) {
      return Optional.of(
          setting.hasNoEffect(
              "it applies only to " + use.target().description(),
              Objects.requireNonNullElse(use.replacement(), "set it there, or remove it")));
    }
    return Optional.ofNullable(use.prerequisite())
        .filter(needed -> !canBeMet(needed))
        .map(needed ->
            setting.hasNoEffect(
                describe(needed), "remove it, or change `%s`".formatted(needed.option())));
  }

  /** Returns one piece of advice for all options of a place that only Pacemaker reads. */
  static Optional<Finding> checkPacemakerOptions(SettingPlace place) {
    List<OptionDefinition> ignored =
        place
            .settings()
            .flatMap(setting ->
                place
                    .findOption(setting.name())
                    .filter(option -> !asksForNothing(setting, option))
                    .stream())
            .filter(option -> option.use().target() == OptionUse.Target.NOWHERE)
            .distinct()
            .toList();
    if (ignored.isEmpty()) {
      return Optional.empty();
    }
    String names =
        ignored.stream().map(option -> "`" + option.name() + "`").collect(Collectors.joining(", "));
    List<String> remedies =
        new ArrayList<>(List.of(ignored.size() == 1 ? "remove it" : "remove them"));
    ignored.stream()
        .filter(option -> option.use().replacement() != null)
        .forEach(option ->
            remedies.add(
                "in place of `%s`, %s".formatted(option.name(), option.use().replacement())));
    return Optional.of(
        place
            .toFinding(
                IneffectiveSettings.WITHOUT_EFFECT,
                ignored.get(0).name(),
                "Drover ignores Pacemaker's " + names,
                "")
            .withSeverity(Severity.ADVICE)
            .withRemedy(String.join("; ", remedies)));
  }

  /** Whether a setting turns something off that is off anyway. */
  private static boolean asksForNothing(PlacedSetting setting, OptionDefinition option) {
    return ValueParser.isFalse(setting.value())
        && (option.type() == OptionType.BOOLEAN
            ? !"true".equals(option.defaultValue())
            : "0".equals(option.defaultValue()));
  }

  private boolean reaches(SettingPlace place, OptionUse.Target target) {
    OperationConfig operation = place.operation();
    return switch (target) {
      case EVERYWHERE -> true;
      case NOWHERE, SIMULATED_CIB -> false;
      case SERVICE ->
          place.agents().anyMatch(agent -> !agent.isFenceDevice() && !agent.isRemoteConnection());
      case UNIT -> place.agents().anyMatch(AgentId::mayBeUnit);
      case UNIT_OR_SCRIPT ->
          place.agents().anyMatch(agent -> agent.mayBeUnit() || agent.standard().equals("lsb"));
      case OCF_AGENT -> place.agents().anyMatch(agent -> agent.standard().equals("ocf"));
      case FENCE_DEVICE -> place.agents().anyMatch(AgentId::isFenceDevice);
      case SIGNER -> place.receivers().anyMatch(resource -> signers.contains(resource.id()));
      case SINGLE_PRIMITIVE, GUEST_MACHINE -> definesGuest(place);
      case CLONE -> place.receivers().anyMatch(resource -> resource.kind() == ResourceKind.CLONE);
      case CLONED_RESOURCE -> place.receivers().anyMatch(resource -> !resource.members().isEmpty());
      case PROMOTABLE_CLONE -> place.resources().stream().anyMatch(this::mayBePromotable);
      case RECURRING_OPERATION ->
          operation == null || DurationParser.parseMillisOrZero(operation.interval()) > 0;
      case REMOTE_NODE ->
          remoteNodes.kinds().containsKey(place.owner())
              || configuration.memberNodes().stream()
                  .noneMatch(node -> node.name().equals(place.owner()));
    };
  }

  private boolean definesGuest(SettingPlace place) {
    return configuration.resources().stream()
        .filter(resource -> resource.kind() != ResourceKind.CLONE && resource.container() == null)
        .flatMap(ResourceConfig::selfAndDescendants)
        .anyMatch(resource ->
            resource.id().equals(place.owner()) && GuestNodeConfig.of(resource).isPresent());
  }

  private boolean mayBePromotable(ResourceConfig resource) {
    ContainerConfig container = resource.container();
    return (container != null && container.promotedMax() > 0)
        || Stream.concat(resource.meta().stream(), configuration.resourceDefaults().stream())
            .anyMatch(set -> ResourceConfig.isPromotable(set.values()));
  }

  /** Whether the needed option has a sufficient value, at least under some condition. */
  private boolean canBeMet(OptionUse.Prerequisite needed) {
    OptionDefinition option =
        OptionCatalogue.load().find(needed.option(), OptionScope.CLUSTER).orElseThrow();
    List<SettingSet> sets =
        configuration.options().stream()
            .filter(set -> set.values().containsKey(option.name()))
            .toList();
    Stream<String> values =
        sets.stream().flatMap(set -> Stream.ofNullable(set.values().get(option.name())));
    if (sets.stream().allMatch(set -> set.condition() != null)) {
      values = Stream.concat(values, Stream.ofNullable(option.defaultValue()));
    }
    return values.anyMatch(value -> suffices(value, needed));
  }

  private static boolean suffices(String value, OptionUse.Prerequisite needed) {
    if (needed.values().isEmpty()) {
      return ValueParser.isTrue(value) || DurationParser.parseMillisOrZero(value) > 0;
    }
    return needed
        .values()
        .contains(
            ValueParser.parseBoolean(value)
                .map(String::valueOf)
                .orElse(value.toLowerCase(Locale.ROOT)));
  }

  private static String describe(OptionUse.Prerequisite needed) {
    return needed.values().isEmpty()
        ? "`%s` is off".formatted(needed.option())
        : "`%s` is not `%s`".formatted(needed.option(), String.join("` or `", needed.values()));
  }
}
