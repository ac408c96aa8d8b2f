package dev.drover.model.config;

import dev.drover.model.AgentId;
import dev.drover.model.config.AlertConfig.Recipient;
import dev.drover.model.config.ConditionExpression.AttributeTest;
import dev.drover.model.config.Configuration.FencingLevel;
import dev.drover.model.config.LocationConstraint.LocationRule;
import dev.drover.model.config.ResourceConfig.OperationConfig;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * Lists or replaces the values of a configuration's options, parameters and attributes. A value
 * that a condition or fencing level expects an attribute to equal counts as a setting of that
 * attribute.
 */
public final class ConfigurationSettings {
  /**
   * The part of a configuration that has a setting.
   *
   * @param agents the agents that receive the setting as a parameter
   */
  public record Owner(String name, List<AgentId> agents, boolean isAlert) {
    static Owner named(String name) {
      return new Owner(name, List.of(), false);
    }
  }

  /** A value with its name and place. */
  public record Setting(Owner owner, String name, String value) {}

  /** What a list of setting sets configures. */
  public enum Section {
    CLUSTER_OPTIONS,
    RESOURCE_DEFAULTS,
    OPERATION_DEFAULTS,
    NODE_ATTRIBUTES,
    NODE_UTILIZATION,
    RESOURCE_OPTIONS,
    RESOURCE_UTILIZATION
  }

  /** Computes the new sets of a section. */
  @FunctionalInterface
  public interface SetReplacer {
    /**
     * Returns the new sets. The owner is a node or resource, or else {@code options} or {@code
     * defaults}.
     */
    List<SettingSet> replace(Section section, String owner, List<SettingSet> sets);
  }

  private final Function<Setting, String> newValue;
  private final List<AttributeTest> tests = new ArrayList<>();

  private ConfigurationSettings(Function<Setting, String> newValue) {
    this.newValue = newValue;
  }

  /** Returns all settings of a configuration. */
  public static List<Setting> list(Configuration configuration) {
    List<Setting> settings = new ArrayList<>();
    replace(
        configuration,
        setting -> {
          settings.add(setting);
          return setting.value();
        });
    return settings;
  }

  /** Returns the tests of attributes in all conditions of a configuration. */
  public static List<AttributeTest> listAttributeTests(Configuration configuration) {
    ConfigurationSettings visitor = new ConfigurationSettings(Setting::value);
    var unused = visitor.replace(configuration);
    return visitor.tests;
  }

  /** Returns a configuration with new sets in each section. */
  public static Configuration replaceSets(Configuration old, SetReplacer sets) {
    return rebuild(
        old, sets, UnaryOperator.identity(), old.locations(), old.fencingLevels(), old.alerts());
  }

  /** Returns a configuration with a new value for each setting. */
  public static Configuration replace(Configuration old, Function<Setting, String> newValue) {
    return new ConfigurationSettings(newValue).replace(old);
  }

  private Configuration replace(Configuration old) {
    return rebuild(
        old,
        (section, owner, sets) ->
            section == Section.NODE_UTILIZATION || section == Section.RESOURCE_UTILIZATION
                ? sets.stream().map(set -> withCondition(Owner.named(owner), set)).toList()
                : sets(Owner.named(owner), sets),
        this::agentSettings,
        old.locations().stream().map(this::location).toList(),
        old.fencingLevels().stream().map(this::fencingLevel).toList(),
        old.alerts().stream().map(this::alert).toList());
  }

  private static Configuration rebuild(
      Configuration old,
      SetReplacer sets,
      UnaryOperator<ResourceConfig> change,
      List<LocationConstraint> locations,
      List<FencingLevel> fencingLevels,
      List<AlertConfig> alerts) {
    return new Configuration(
        sets.replace(Section.CLUSTER_OPTIONS, "options", old.options()),
        old.nodes().stream().map(node -> node(node, sets)).toList(),
        old.resources().stream().map(resource -> resource(resource, sets, change)).toList(),
        locations,
        old.colocations(),
        old.orders(),
        old.tickets(),
        sets.replace(Section.RESOURCE_DEFAULTS, "defaults", old.resourceDefaults()),
        sets.replace(Section.OPERATION_DEFAULTS, "defaults", old.operationDefaults()),
        fencingLevels,
        old.tags(),
        alerts,
        old.fileDefaults());
  }

  private static NodeConfig node(NodeConfig old, SetReplacer sets) {
    return new NodeConfig(
        old.id(),
        old.name(),
        old.kind(),
        sets.replace(Section.NODE_ATTRIBUTES, old.name(), old.attributes()),
        sets.replace(Section.NODE_UTILIZATION, old.name(), old.utilization()),
        old.score());
  }

  private static ResourceConfig resource(
      ResourceConfig old, SetReplacer sets, UnaryOperator<ResourceConfig> change) {
    return change.apply(
        old.with(
            sets.replace(Section.RESOURCE_OPTIONS, old.id(), old.meta()),
            sets.replace(Section.RESOURCE_UTILIZATION, old.id(), old.utilization()),
            old.members().stream().map(member -> resource(member, sets, change)).toList()));
  }

  private ResourceConfig agentSettings(ResourceConfig old) {
    Owner owner = Owner.named(old.id());
    // Members inherit the parameters of their group or clone.
    List<AgentId> receivers =
        old.selfAndDescendants().flatMap(each -> Stream.ofNullable(each.agent())).toList();
    Owner agents = new Owner(old.id(), receivers, false);
    ContainerConfig container = old.container();
    return new ResourceConfig(
        old.id(),
        old.kind(),
        old.agent(),
        old.template(),
        old.meta(),
        sets(agents, old.parameters()),
        old.utilization(),
        old.operations().stream().map(each -> operation(owner, agents, each)).toList(),
        old.members(),
        container == null ? null : container(owner, container));
  }

  private OperationConfig operation(Owner owner, Owner agents, OperationConfig old) {
    return new OperationConfig(
        old.id(),
        old.name(),
        old.interval(),
        values(owner, old.attributes()),
        sets(owner, old.meta()),
        sets(agents, old.parameters()));
  }

  private ContainerConfig container(Owner owner, ContainerConfig old) {
    return new ContainerConfig(
        old.engine(),
        values(owner, old.attributes()),
        old.network(),
        old.ports(),
        old.storage().stream().map(each -> values(owner, each)).toList());
  }

  private AlertConfig alert(AlertConfig old) {
    Owner owner = new Owner(old.id(), List.of(), true);
    return new AlertConfig(
        old.id(),
        old.path(),
        sets(owner, old.options()),
        sets(owner, old.parameters()),
        old.events(),
        old.attributes(),
        old.recipients().stream().map(each -> recipient(owner, each)).toList());
  }

  private Recipient recipient(Owner owner, Recipient old) {
    String value = newValue.apply(new Setting(owner, "recipient", old.value()));
    return new Recipient(
        old.id(), value, sets(owner, old.options()), sets(owner, old.parameters()));
  }

  private List<SettingSet> sets(Owner owner, List<SettingSet> sets) {
    return sets.stream()
        .map(set -> withCondition(owner, set).withValues(values(owner, set.values())))
        .toList();
  }

  private SettingSet withCondition(Owner owner, SettingSet old) {
    ConditionExpression condition = old.condition();
    return condition == null
        ? old
        : new SettingSet(old.id(), old.score(), condition(owner.name(), condition), old.values());
  }

  private LocationConstraint location(LocationConstraint old) {
    return old.withRules(old.rules().stream().map(rule -> locationRule(old.id(), rule)).toList());
  }

  private LocationRule locationRule(String owner, LocationRule old) {
    return new LocationRule(
        old.id(), old.score(), old.scoreAttribute(), old.role(), condition(owner, old.condition()));
  }

  private FencingLevel fencingLevel(FencingLevel old) {
    String attribute = old.targetAttribute();
    String value = old.targetValue();
    return attribute == null || value == null
        ? old
        : new FencingLevel(
            old.id(),
            old.target(),
            old.targetPattern(),
            attribute,
            newValue.apply(new Setting(Owner.named(old.id()), attribute, value)),
            old.index(),
            old.devices());
  }

  private ConditionExpression condition(String owner, ConditionExpression old) {
    if (old instanceof ConditionExpression.All all) {
      return new ConditionExpression.All(
          all.parts().stream().map(part -> condition(owner, part)).toList());
    } else if (old instanceof ConditionExpression.Any any) {
      return new ConditionExpression.Any(
          any.parts().stream().map(part -> condition(owner, part)).toList());
    } else if (old instanceof AttributeTest test) {
      tests.add(test);
      String value = test.value();
      if (value != null && test.source().equals("literal") && !test.comparesOrder()) {
        return new AttributeTest(
            test.attribute(),
            test.operation(),
            test.type(),
            newValue.apply(new Setting(Owner.named(owner), test.attribute(), value)),
            test.source());
      }
    }
    return old;
  }

  private Map<String, String> values(Owner owner, Map<String, String> old) {
    Map<String, String> values = new LinkedHashMap<>();
    old.forEach((name, value) -> values.put(name, newValue.apply(new Setting(owner, name, value))));
    return values;
  }
}
