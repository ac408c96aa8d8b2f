package dev.drover.verification.settings;

import dev.drover.format.OptionCatalogue;
import dev.drover.format.OptionDefinition;
import dev.drover.format.OptionDefinition.OptionScope;
import dev.drover.format.OptionDefinition.OptionType;
import dev.drover.format.SpellingSuggestion;
import dev.drover.model.config.StatedWitnesses;
import dev.drover.model.fact.Finding;
import dev.drover.model.fact.ValueParser;
import dev.drover.verification.settings.SettingPlace.Kind;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Finds options that are misspelt, stand in the wrong place, or lack their policy. */
final class SettingNameCheck {
  private static final String PRODUCT_PREFIX = "x-drover-";

  /** Users choose names of their own, so only a very similar one counts as misspelt. */
  private static final int CHARACTERS_PER_EDIT = 6;

  /** With fewer words, counting the prefix, a common stem is likely to be a coincidence. */
  private static final int MIN_WORDS = 3;

  private static final int STEM_LENGTH = 4;

  private static final List<String> CUSTOM_NAMES =
      Stream.of(
              OptionCatalogue.load().all().stream().map(OptionDefinition::name),
              PolicyOption.ALL.stream().map(PolicyOption::name),
              Stream.of(StatedWitnesses.OPTION))
          .flatMap(names -> names)
          .filter(OptionCatalogue::isCustom)
          .toList();

  private static final List<String> NODE_SWITCHES =
      OptionCatalogue.load().inScopes(OptionScope.NODE).stream()
          .filter(option -> option.type() == OptionType.BOOLEAN)
          .map(OptionDefinition::name)
          .toList();

  private final Predicate<String> isIgnoredByRules;
  private final ReferencedNames referenced;

  // Thousands of resources can have the same option.
  private final Map<String, Boolean> ignoredNames = new HashMap<>();
  private final Map<String, Optional<String>> intendedNames = new HashMap<>();

  SettingNameCheck(Predicate<String> isIgnoredByRules, ReferencedNames referenced) {
    this.isIgnoredByRules = isIgnoredByRules;
    this.referenced = referenced;
  }

  /** Checks a setting that the catalogue does not list for its place. */
  Optional<Finding> check(PlacedSetting setting) {
    String name = setting.name();
    if (referenced.include(setting)) {
      return Optional.empty();
    }
    if (name.equals(StatedWitnesses.OPTION)) {
      return setting.place().kind() == Kind.CLUSTER_OPTIONS
          ? Optional.empty()
          : Optional.of(misplaced(setting, OptionScope.CLUSTER));
    }
    Optional<PolicyOption> ofPolicy = PolicyOption.find(name);
    if (ofPolicy.isPresent()) {
      return checkPolicyOption(setting, ofPolicy.get());
    }
    Optional<OptionDefinition> option = OptionCatalogue.load().find(name, OptionScope.values());
    if (option.isPresent()) {
      return option
          .filter(known -> isMeantAsOption(setting))
          .map(known -> misplaced(setting, known.scope()));
    }
    return checkSpelling(setting).filter(finding -> isIgnored(name));
  }

  /** Whether a name has the product's prefix, but is not in the catalogue. */
  static boolean isUnknownToProduct(String name) {
    return name.startsWith(PRODUCT_PREFIX) && !CUSTOM_NAMES.contains(name);
  }

  private boolean isIgnored(String name) {
    return ignoredNames.computeIfAbsent(name, isIgnoredByRules::test);
  }

  /** A single word, such as {@code timeout}, may as well belong to an agent or to the user. */
  private static boolean isMeantAsOption(PlacedSetting setting) {
    String name = setting.name();
    return OptionCatalogue.isCustom(name)
        || (!setting.place().kind().isCheckedByReaders()
            && (name.contains("-") || name.contains("_")));
  }

  private Optional<Finding> checkPolicyOption(PlacedSetting setting, PolicyOption option) {
    if (!setting.place().kind().hasResourceOptions()) {
      return Optional.of(misplaced(setting, OptionScope.RESOURCE));
    }
    if (option.type() == OptionType.BOOLEAN && ValueParser.isFalse(setting.value())) {
      return Optional.empty();
    }
    if (isIgnored(option.name())) {
      return Optional.of(
          setting.hasNoEffect(
              "no rule reads it",
              "apply the policy %s with `drover policy apply DIR`, or name it with `--rules DIR` when you check a file"
                  .formatted(option.policy())));
    }
    if (option.accepts(setting.value())) {
      return Optional.empty();
    }
    String problem =
        "the policy %s does not read `%s: %s` as it is written"
            .formatted(option.policy(), option.name(), setting.value());
    String remedy = "write " + option.type().expectation();
    return Optional.of(
        option.protects()
            ? setting.lacksProtection(problem, remedy)
            : setting.misleads(problem, remedy));
  }

  /** Reports an option that belongs to another scope. */
  static Finding misplaced(PlacedSetting setting, OptionScope scope) {
    String home =
        switch (scope) {
          case CLUSTER -> Kind.CLUSTER_OPTIONS.description;
          case RESOURCE -> Kind.RESOURCE_OPTIONS.description;
          case CLONE -> "the options of a clone";
          case GROUP -> "the options of a group";
          case OPERATION -> Kind.OPERATION_OPTIONS.description;
          case NODE -> Kind.NODE_ATTRIBUTES.description;
          case FENCE_DEVICE -> "the parameters of a fencing device";
          case ALERT -> Kind.ALERT_OPTIONS.description;
        };
    return setting.hasNoEffect(
        "it is set in " + setting.place().kind().description, "move it to " + home);
  }

  private Optional<Finding> checkSpelling(PlacedSetting setting) {
    String name = setting.name();
    Optional<String> intended = Optional.empty();
    if (OptionCatalogue.isCustom(name)) {
      intended = intendedNames.computeIfAbsent(name, SettingNameCheck::findIntendedOption);
    } else if (setting.place().kind() == Kind.NODE_ATTRIBUTES) {
      intended = findVerySimilar(name, NODE_SWITCHES);
    }
    String cause = "Drover knows no such name";
    if (intended.isEmpty() && name.startsWith(PRODUCT_PREFIX)) {
      String nearest = SpellingSuggestion.closestOfAll(name, CUSTOM_NAMES).orElseThrow();
      return Optional.of(
          setting.hasNoEffect(
              cause,
              "the most similar option is `%s`; begin your own options with `x-` alone"
                  .formatted(nearest)));
    }
    return intended.map(
        option -> setting.hasNoEffectAs(option, cause, SpellingSuggestion.didYouMean(option)));
  }

  /** Also finds an option whose name lacks the product's prefix, or has it by mistake. */
  private static Optional<String> findIntendedOption(String name) {
    String custom = OptionCatalogue.CUSTOM_PREFIX;
    if (name.startsWith(PRODUCT_PREFIX)) {
      return findVerySimilar(custom + name.substring(PRODUCT_PREFIX.length()), CUSTOM_NAMES)
          .or(() -> SpellingSuggestion.closest(name, CUSTOM_NAMES));
    }
    int edits = (name.length() - custom.length()) / CHARACTERS_PER_EDIT;
    return SpellingSuggestion.closest(name, CUSTOM_NAMES, edits)
        .or(() ->
            SpellingSuggestion.closest(
                PRODUCT_PREFIX + name.substring(custom.length()), CUSTOM_NAMES, edits))
        .or(() ->
            PolicyOption.ALL.stream()
                .map(PolicyOption::name)
                .filter(known -> differsInOneEnding(name, known))
                .findFirst());
  }

  /**
   * Whether two names have the same words, except that one ends differently, as in fence and
   * fencing.
   */
  private static boolean differsInOneEnding(String name, String known) {
    String[] words = name.split("-", -1);
    String[] others = known.split("-", -1);
    if (words.length != others.length || words.length < MIN_WORDS) {
      return false;
    }
    int[] differing =
        IntStream.range(0, words.length).filter(i -> !words[i].equals(others[i])).toArray();
    return differing.length == 1
        && words[differing[0]].regionMatches(0, others[differing[0]], 0, STEM_LENGTH);
  }

  private static Optional<String> findVerySimilar(String name, List<String> known) {
    return SpellingSuggestion.closest(name, known, name.length() / CHARACTERS_PER_EDIT);
  }
}
