package dev.drover.verification.settings;

import dev.drover.format.OptionDefinition;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.StatedWitnesses;
import dev.drover.model.fact.Finding;
import dev.drover.model.fact.Voters;
import dev.drover.model.status.ClusterState;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds the settings that have no effect, or another one than they seem to have.
 *
 * <p>This runs no rules, so that {@code status} and edits of files can afford it. The cases that
 * depend on the conclusions of rules are in {@code 8-verify/ineffective-settings.drl}.
 */
public final class IneffectiveSettings {
  /** The id of the finding. */
  public static final String WITHOUT_EFFECT = "setting-without-effect";

  /** Its id if the setting is a protection, which a suppression of harmless cases must not hide. */
  public static final String PROTECTION_ABSENT = "protection-absent";

  private final ClusterState state;
  private final Instant now;
  private final List<SettingPlace> places;
  private final ReferencedNames referenced;
  private final SettingNameCheck names;
  private final OptionUseCheck uses;
  private final OptionValueCheck values;

  /**
   * Prepares the search.
   *
   * @param isIgnoredByRules whether it is known that no rule names an option or attribute
   * @param voters those of a running cluster; null to take them from the configuration
   */
  public IneffectiveSettings(
      ClusterState state,
      Instant now,
      Predicate<String> isIgnoredByRules,
      @Nullable Voters voters) {
    Configuration configuration = state.configuration();
    this.state = state;
    this.now = now;
    this.places = SettingPlace.allOf(configuration);
    this.referenced = ReferencedNames.in(configuration);
    this.names = new SettingNameCheck(isIgnoredByRules, referenced);
    this.uses = new OptionUseCheck(configuration);
    this.values =
        new OptionValueCheck(
            voters == null ? StatedWitnesses.votersOf(configuration) : voters, configuration);
  }

  /** Returns all findings. */
  public List<Finding> findAll() {
    Configuration configuration = state.configuration();
    return Stream.of(
            settings().flatMap(setting -> check(setting).stream()),
            places.stream().flatMap(place -> OptionUseCheck.checkPacemakerOptions(place).stream()),
            places.stream().flatMap(HiddenValueCheck::check),
            places.stream().flatMap(place -> DurationCheck.checkInterval(place).stream()),
            new ConditionCheck(state).check(places),
            new ConstraintCheck(state).check(),
            FencingLevelCheck.check(state, now),
            configuration.resources().stream().flatMap(BundleCheck::check),
            GuardCheck.checkHeirs(configuration),
            GuardCheck.checkSigners(configuration),
            GuardCheck.checkNodes(state))
        .flatMap(findings -> findings)
        .distinct()
        .toList();
  }

  /**
   * Returns the findings about protections, options of shipped policies, and unknown {@code
   * x-drover-} names.
   */
  public List<Finding> findAbsentProtections() {
    Stream<Finding> ofSettings =
        settings()
            .flatMap(setting -> check(setting).stream())
            .filter(finding ->
                finding.check().equals(PROTECTION_ABSENT)
                    || SettingNameCheck.isUnknownToProduct(finding.partName())
                    || PolicyOption.find(finding.partName()).isPresent());
    return Stream.of(
            ofSettings,
            GuardCheck.checkHeirs(state.configuration()),
            GuardCheck.checkSigners(state.configuration()))
        .flatMap(findings -> findings)
        .distinct()
        .toList();
  }

  private Stream<PlacedSetting> settings() {
    return places.stream().flatMap(SettingPlace::settings);
  }

  /** Returns only the first cause, so that one mistake gives one finding. */
  private Optional<Finding> check(PlacedSetting setting) {
    OptionDefinition option = setting.place().findOption(setting.name()).orElse(null);
    Optional<Finding> finding =
        option == null
            ? names.check(setting).or(() -> ParameterCheck.check(setting, referenced))
            : uses.check(setting, option)
                .or(() -> values.check(setting))
                .or(() -> DurationCheck.checkOption(setting, option));
    return finding
        .or(() -> ParameterCheck.checkSecretFile(setting))
        .or(() -> DurationCheck.checkTimeOfHealthCheck(setting));
  }
}
