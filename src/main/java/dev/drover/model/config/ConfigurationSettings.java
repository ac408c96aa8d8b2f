package dev.drover.model.config;

import dev.drover.model.AgentId;
import dev.drover.model.config.AlertConfig.Recipient;
import dev.drover.model.config.ResourceConfig.OperationConfig;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

/** Lists or replaces the values of a configuration's options, parameters and attributes. */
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

  private final Function<Setting, String> newValue;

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

  /** Returns a configuration with a new value for each setting. */
  static Configuration replace(Configuration old, Function<Setting, String> newValue) {
    ConfigurationSettings replacer = new ConfigurationSettings(newValue);
    return new Configuration(
        replacer.sets(Owner.named("options"), old.options()),
        old.nodes().stream().map(replacer::node).toList(),
        old.resources().stream().map(replacer::resource).toList(),
        old.locations(),
        old.colocations(),
        old.orders(),
        old.tickets(),
        replacer.sets(Owner.named("defaults"), old.resourceDefaults()),
        replacer.sets(Owner.named("defaults"), old.operationDefaults()),
        old.fencingLevels(),
        old.tags(),
        old.alerts().stream().map(replacer::alert).toList());
  }

  private NodeConfig node(NodeConfig old) {
    return new NodeConfig(
        old.id(),
        old.name(),
        old.kind(),
        sets(Owner.named(old.name()), old.attributes()),
        old.utilization(),
        old.score());
  }

  private ResourceConfig resource(ResourceConfig old) {
    Owner owner = Owner.named(old.id());
    Owner agents = new Owner(old.id(), agentsOf(old).toList(), false);
    ContainerConfig container = old.container();
    return new ResourceConfig(
        old.id(),
        old.kind(),
        old.agent(),
        old.template(),
        sets(owner, old.meta()),
        sets(agents, old.parameters()),
        old.utilization(),
        old.operations().stream().map(each -> operation(owner, agents, each)).toList(),
        old.members().stream().map(this::resource).toList(),
        container == null ? null : container(owner, container));
  }

  /** Members inherit the parameters of their group or clone. */
  private static Stream<AgentId> agentsOf(ResourceConfig resource) {
    return Stream.concat(
        Stream.ofNullable(resource.agent()),
        resource.members().stream().flatMap(ConfigurationSettings::agentsOf));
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
        .map(
            set ->
                new SettingSet(set.id(), set.score(), set.condition(), values(owner, set.values())))
        .toList();
  }

  private Map<String, String> values(Owner owner, Map<String, String> old) {
    Map<String, String> values = new LinkedHashMap<>();
    old.forEach((name, value) -> values.put(name, newValue.apply(new Setting(owner, name, value))));
    return values;
  }
}
