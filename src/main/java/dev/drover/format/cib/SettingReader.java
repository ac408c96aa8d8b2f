package dev.drover.format.cib;

import dev.drover.format.InputException;
import dev.drover.format.OptionCatalogue;
import dev.drover.format.OptionDefinition;
import dev.drover.format.OptionDefinition.OptionScope;
import dev.drover.format.configuration.OptionMistake;
import dev.drover.format.xml.XmlElement;
import dev.drover.model.Score;
import dev.drover.model.config.CheckConfig;
import dev.drover.model.config.ConditionExpression;
import dev.drover.model.config.SettingSet;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Reads setting sets of a CIB, and translates former names. */
final class SettingReader {
  private final CibDocument document;

  SettingReader(CibDocument document) {
    this.document = document;
  }

  /** The purpose of a set, which determines how former names are translated. */
  enum SettingKind {
    OPTIONS,
    META,
    OTHER;

    String currentName(String name) {
      return switch (this) {
        case OPTIONS -> FormerNames.currentOption(name);
        case META -> FormerNames.currentMetaOption(name);
        case OTHER -> name;
      };
    }

    String currentValue(String name, String value) {
      return switch (this) {
        case OPTIONS -> FormerNames.currentOptionValue(name, value);
        case META -> FormerNames.currentMetaValue(name, value);
        case OTHER -> value;
      };
    }
  }

  /** Options that tools write, and that have no effect. */
  private static final Set<String> WRITTEN_BY_TOOLS =
      Set.of("last-lrm-refresh", "expected-quorum-votes");

  /**
   * Reads the sets below an element, in reverse order. If scores are equal, the last set wins in
   * Pacemaker, but the first one wins in the model.
   *
   * @param scopes what the values belong to; a value that has no effect there causes a warning.
   *     Empty if nothing is known of the values.
   */
  List<SettingSet> readSets(
      XmlElement parent, String childName, SettingKind kind, OptionScope... scopes)
      throws InputException {
    List<SettingSet> sets = new ArrayList<>();
    for (XmlElement set : document.resolvedChildren(parent, childName)) {
      sets.add(readSet(set, kind, scopes));
    }
    Collections.reverse(sets);
    return sets;
  }

  List<SettingSet> readOptions(XmlElement owner, OptionScope... scopes) throws InputException {
    return readSets(owner, "meta_attributes", SettingKind.META, scopes);
  }

  List<SettingSet> readParameters(XmlElement owner, OptionScope... scopes) throws InputException {
    return readSets(owner, "instance_attributes", SettingKind.OTHER, scopes);
  }

  private SettingSet readSet(XmlElement set, SettingKind kind, OptionScope... scopes)
      throws InputException {
    Score score = document.score(set, "score");
    Optional<XmlElement> rule = set.child("rule");
    @Nullable ConditionExpression condition =
        rule.isEmpty() ? null : new ConditionReader(document).readCondition(rule.get());
    return new SettingSet(
        set.id(), score == null ? Score.ZERO : score, condition, readValues(set, kind, scopes));
  }

  private Map<String, String> readValues(XmlElement set, SettingKind kind, OptionScope... scopes)
      throws InputException {
    Map<String, String> source = new LinkedHashMap<>();
    List<XmlElement> pairs = set.child("attributes").orElse(set).children("nvpair").toList();
    for (XmlElement pair : pairs) {
      readPair(source, pair);
    }
    if (scopes.length > 0) {
      warnAboutIneffectivePairs(set, pairs, kind, scopes);
    }
    Map<String, String> values = new LinkedHashMap<>();
    source.forEach((name, value) -> {
      String current = kind.currentName(name);
      if (current.equals(name) || !source.containsKey(current)) {
        values.put(current, kind.currentValue(current, value));
      }
    });
    return values;
  }

  private void warnAboutIneffectivePairs(
      XmlElement set, List<XmlElement> pairs, SettingKind kind, OptionScope... scopes) {
    OptionCatalogue catalogue = OptionCatalogue.load();
    // Agents keep values of their own in further sets of cluster options.
    boolean mayBelongToAgent =
        kind == SettingKind.OPTIONS
            && !set.id().equals("cib-bootstrap-options")
            && pairs.stream()
                .map(pair -> kind.currentName(pair.get("name", "")))
                .noneMatch(name -> catalogue.find(name, scopes).isPresent());
    for (XmlElement pair : pairs) {
      String name = kind.currentName(pair.get("name", ""));
      boolean isFree = kind == SettingKind.OTHER && !name.startsWith("pcmk_");
      boolean isKnown = catalogue.find(name, scopes).isPresent();
      if (isKnown || (!isFree && isMeantAsOption(name, scopes, mayBelongToAgent))) {
        warnIfIneffective(pair, name, kind.currentValue(name, pair.get("value", "")), scopes);
      }
    }
  }

  /** Returns whether an unknown name is probably a mistake for one of the cluster's options. */
  private static boolean isMeantAsOption(
      String name, OptionScope[] scopes, boolean mayBelongToAgent) {
    if (name.isEmpty() || OptionCatalogue.isCustom(name) || CheckConfig.isCheckOrRoleOption(name)) {
      return false;
    }
    return !mayBelongToAgent || OptionMistake.ofName(name, scopes).hasSuggestion();
  }

  /**
   * Warns about an option that none of the scopes defines, or whose value has no effect.
   *
   * @param name the current name of the option
   */
  void warnIfIneffective(XmlElement element, String name, String value, OptionScope... scopes) {
    Optional<OptionDefinition> option = OptionCatalogue.load().find(name, scopes);
    boolean isFormerDefault =
        document.isBeforeVersion3()
            && (FormerNames.RESOURCE_DEFAULTS.containsKey(name)
                || FormerNames.OPERATION_DEFAULTS.containsKey(name));
    boolean isUnset = value.isBlank() || value.equalsIgnoreCase("#default");
    OptionMistake mistake = null;
    if (option.isEmpty() && !isFormerDefault && !WRITTEN_BY_TOOLS.contains(name)) {
      mistake = OptionMistake.ofName(name, scopes);
    } else if (option.isPresent() && !isUnset && OptionMistake.isIneffective(option.get(), value)) {
      mistake = OptionMistake.ofValue(option.get(), value);
    }
    if (mistake != null) {
      document.addWarning(element, mistake.found(), mistake.expected(), mistake.suggestion());
    }
  }

  private void readPair(Map<String, String> values, XmlElement source) throws InputException {
    XmlElement pair = document.resolve(source).orElse(source);
    String name = source.get("name", pair.get("name", ""));
    String value = pair.get("value");
    if (name.isEmpty()) {
      document.requiredAttribute(pair, "name");
    } else if (value != null) {
      if (value.equalsIgnoreCase("#default")) {
        values.put(name, value);
      } else {
        values.putIfAbsent(name, value);
      }
    }
  }

  /** Translates option names and values of earlier Pacemaker releases. */
  static final class FormerNames {
    /** The current names that only Pacemaker 3.0.2 and later releases know, by former names. */
    private static final Map<String, String> RECENT_OPTIONS =
        Map.of(
            "stonith-enabled", "fencing-enabled",
            "stonith-action", "fencing-action",
            "stonith-timeout", "fencing-timeout",
            "stonith-max-attempts", "fencing-max-attempts",
            "stonith-watchdog-timeout", "fencing-watchdog-timeout",
            "fence-reaction", "fencing-reaction",
            "stop-orphan-resources", "stop-removed-resources",
            "stop-orphan-actions", "cancel-removed-actions");

    private static final Map<String, String> FORMER_OPTIONS =
        RECENT_OPTIONS.entrySet().stream()
            .collect(Collectors.toMap(Map.Entry::getValue, Map.Entry::getKey));

    /** Further former names, with the current ones. */
    private static final Map<String, String> OLD_OPTIONS =
        Map.ofEntries(
            Map.entry("crmd-finalization-timeout", "join-finalization-timeout"),
            Map.entry("crmd-integration-timeout", "join-integration-timeout"),
            Map.entry("crmd-transition-delay", "transition-delay"),
            Map.entry("cluster_recheck_interval", "cluster-recheck-interval"),
            Map.entry("dc_deadtime", "dc-deadtime"),
            Map.entry("election_timeout", "election-timeout"),
            Map.entry("no_quorum_policy", "no-quorum-policy"),
            Map.entry("shutdown_escalation", "shutdown-escalation"),
            Map.entry("startup_fencing", "startup-fencing"),
            Map.entry("stonith_action", "fencing-action"),
            Map.entry("stonith_enabled", "fencing-enabled"),
            Map.entry("stop_orphan_actions", "cancel-removed-actions"),
            Map.entry("stop_orphan_resources", "stop-removed-resources"),
            Map.entry("symmetric_cluster", "symmetric-cluster"),
            Map.entry("transition_idle_timeout", "cluster-delay"));

    private static final Map<String, String> CURRENT_META_OPTIONS =
        Map.of("master-max", "promoted-max", "master-node-max", "promoted-node-max");

    /** Maps former cluster options to the resource defaults that replaced them. */
    static final Map<String, String> RESOURCE_DEFAULTS =
        Map.of(
            "default-resource-stickiness", "resource-stickiness",
            "default_resource_stickiness", "resource-stickiness",
            "is-managed-default", "is-managed",
            "is_managed_default", "is-managed");

    /** Maps former cluster options to the operation defaults that replaced them. */
    static final Map<String, String> OPERATION_DEFAULTS =
        Map.of("default-action-timeout", "timeout", "default_action_timeout", "timeout");

    private FormerNames() {}

    /** Returns the current name of a cluster option. */
    static String currentOption(String name) {
      return RECENT_OPTIONS.getOrDefault(name, OLD_OPTIONS.getOrDefault(name, name));
    }

    /**
     * Returns the names and values that Pacemaker releases from 2.0 to 2.1 know, for a file that
     * they and later ones read.
     *
     * @param options cluster options by their current names
     */
    static Map<String, String> formerOptions(Map<String, String> options) {
      Map<String, String> former = new LinkedHashMap<>();
      options.forEach((name, value) -> {
        boolean isSuicide = name.equals("no-quorum-policy") && value.equals("fence");
        former.put(FORMER_OPTIONS.getOrDefault(name, name), isSuicide ? "suicide" : value);
      });
      return former;
    }

    /**
     * Returns the current value of a cluster option.
     *
     * @param name the current name of the option
     */
    static String currentOptionValue(String name, String value) {
      return switch (name + "=" + value.toLowerCase(Locale.ROOT)) {
        case "fencing-action=poweroff" -> "off";
        case "no-quorum-policy=suicide" -> "fence";
        default -> value;
      };
    }

    /** Returns the current name of a meta option of a resource or operation. */
    static String currentMetaOption(String name) {
      return CURRENT_META_OPTIONS.getOrDefault(name, name);
    }

    /**
     * Returns the current value of a meta option, because roles were renamed.
     *
     * @param name the current name of the option
     */
    static String currentMetaValue(String name, String value) {
      return name.equals("target-role") || name.equals("role") ? currentRole(value) : value;
    }

    /** Returns the current name of a role. */
    private static String currentRole(String value) {
      return switch (value.toLowerCase(Locale.ROOT)) {
        case "master" -> "Promoted";
        case "slave" -> "Unpromoted";
        default -> value;
      };
    }
  }
}
