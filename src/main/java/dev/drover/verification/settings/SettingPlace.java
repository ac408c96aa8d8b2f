package dev.drover.verification.settings;

import dev.drover.format.OptionCatalogue;
import dev.drover.format.OptionDefinition;
import dev.drover.format.OptionDefinition.OptionScope;
import dev.drover.model.AgentId;
import dev.drover.model.Score;
import dev.drover.model.config.AlertConfig;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.ContainerConfig;
import dev.drover.model.config.NodeConfig;
import dev.drover.model.config.ResourceConfig;
import dev.drover.model.config.ResourceConfig.OperationConfig;
import dev.drover.model.config.SettingSet;
import dev.drover.model.fact.Finding;
import dev.drover.model.fact.Finding.SubjectKind;
import dev.drover.scheduler.conditions.SettingResolver;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A list of setting sets, and where it stands in a configuration.
 *
 * @param owner the name of the node, resource or alert; empty for the cluster and its defaults
 * @param resources the resource that has the sets, or all outermost ones for defaults
 * @param operation null unless the sets belong to an operation
 */
record SettingPlace(
    Kind kind,
    String owner,
    List<SettingSet> sets,
    List<ResourceConfig> resources,
    @Nullable OperationConfig operation) {

  /** Lists what the sets configure. */
  enum Kind {
    CLUSTER_OPTIONS("the options of the cluster", SubjectKind.CLUSTER, Finding.Part.OPTION),
    RESOURCE_DEFAULTS("the defaults of resources", SubjectKind.CLUSTER, Finding.Part.DEFAULT),
    OPERATION_DEFAULTS("the defaults of operations", SubjectKind.CLUSTER, Finding.Part.DEFAULT),
    NODE_ATTRIBUTES("the attributes of a node", SubjectKind.NODE, Finding.Part.OPTION),
    NODE_UTILIZATION("the utilization of a node", SubjectKind.NODE, Finding.Part.KEY),
    RESOURCE_OPTIONS("the options of a resource", SubjectKind.RESOURCE, Finding.Part.OPTION),
    PARAMETERS("the parameters of a resource", SubjectKind.RESOURCE, Finding.Part.PARAMETER),
    RESOURCE_UTILIZATION("the utilization of a resource", SubjectKind.RESOURCE, Finding.Part.KEY),
    OPERATION_OPTIONS("the options of an operation", SubjectKind.RESOURCE, Finding.Part.OPERATION),
    OPERATION_PARAMETERS(
        "the parameters of an operation", SubjectKind.RESOURCE, Finding.Part.OPERATION),
    ALERT_OPTIONS("the options of an alert", SubjectKind.CLUSTER, Finding.Part.ALERT),
    ALERT_PARAMETERS("the parameters of an alert", SubjectKind.CLUSTER, Finding.Part.ALERT);

    final String description;
    private final SubjectKind subjectKind;
    private final Finding.Part part;

    Kind(String description, SubjectKind subjectKind, Finding.Part part) {
      this.description = description;
      this.subjectKind = subjectKind;
      this.part = part;
    }

    boolean hasResourceOptions() {
      return this == RESOURCE_OPTIONS || this == RESOURCE_DEFAULTS;
    }

    boolean hasOperationOptions() {
      return this == OPERATION_OPTIONS || this == OPERATION_DEFAULTS;
    }

    boolean hasAgentParameters() {
      return this == PARAMETERS || this == OPERATION_PARAMETERS;
    }

    /** Whether the readers of files report the names that are no options here. */
    boolean isCheckedByReaders() {
      return hasResourceOptions() || hasOperationOptions() || this == CLUSTER_OPTIONS;
    }
  }

  private SettingPlace(Kind kind, String owner, List<SettingSet> sets) {
    this(kind, owner, sets, List.of(), null);
  }

  /** Returns all places of a configuration that have sets. */
  static List<SettingPlace> allOf(Configuration configuration) {
    List<SettingPlace> places = new ArrayList<>();
    places.add(new SettingPlace(Kind.CLUSTER_OPTIONS, "", configuration.options()));
    places.add(
        new SettingPlace(
            Kind.RESOURCE_DEFAULTS,
            "",
            configuration.resourceDefaults(),
            configuration.resources(),
            null));
    places.add(new SettingPlace(Kind.OPERATION_DEFAULTS, "", configuration.operationDefaults()));
    for (NodeConfig node : configuration.nodes()) {
      places.add(new SettingPlace(Kind.NODE_ATTRIBUTES, node.name(), node.attributes()));
      places.add(new SettingPlace(Kind.NODE_UTILIZATION, node.name(), node.utilization()));
    }
    configuration.allResources().forEach(resource -> addResource(resource, places));
    configuration.alerts().forEach(alert -> addAlert(alert, places));
    places.removeIf(place -> place.sets.isEmpty());
    return places;
  }

  private static void addResource(ResourceConfig resource, List<SettingPlace> places) {
    String id = resource.id();
    List<ResourceConfig> self = List.of(resource);
    places.add(new SettingPlace(Kind.RESOURCE_OPTIONS, id, resource.meta(), self, null));
    places.add(new SettingPlace(Kind.PARAMETERS, id, resource.parameters(), self, null));
    places.add(new SettingPlace(Kind.RESOURCE_UTILIZATION, id, resource.utilization()));
    for (OperationConfig operation : resource.operations()) {
      List<SettingSet> options = new ArrayList<>(operation.meta());
      // The keys of the operation itself take precedence over its sets.
      options.add(0, new SettingSet(operation.id(), Score.INFINITY, null, operation.attributes()));
      places.add(new SettingPlace(Kind.OPERATION_OPTIONS, id, options, self, operation));
      places.add(
          new SettingPlace(Kind.OPERATION_PARAMETERS, id, operation.parameters(), self, operation));
    }
  }

  private static void addAlert(AlertConfig alert, List<SettingPlace> places) {
    places.add(new SettingPlace(Kind.ALERT_OPTIONS, alert.id(), alert.options()));
    places.add(new SettingPlace(Kind.ALERT_PARAMETERS, alert.id(), alert.parameters()));
    for (AlertConfig.Recipient recipient : alert.recipients()) {
      places.add(new SettingPlace(Kind.ALERT_OPTIONS, alert.id(), recipient.options()));
      places.add(new SettingPlace(Kind.ALERT_PARAMETERS, alert.id(), recipient.parameters()));
    }
  }

  /** Returns the settings that have a value. */
  Stream<PlacedSetting> settings() {
    return sets.stream()
        .flatMap(set ->
            set.values().entrySet().stream()
                .map(entry -> new PlacedSetting(this, set, entry.getKey(), entry.getValue())))
        .filter(setting -> !setting.value().isBlank())
        .filter(setting -> !setting.value().equalsIgnoreCase(SettingResolver.DEFAULT_MARKER));
  }

  /** Returns the resources that have these settings, or inherit them. */
  Stream<ResourceConfig> receivers() {
    return resources.stream().flatMap(ResourceConfig::selfAndDescendants);
  }

  /**
   * Returns the agents of the {@link #receivers}, including those that run a bundle's containers.
   */
  Stream<AgentId> agents() {
    return receivers()
        .flatMap(resource -> {
          ContainerConfig container = resource.container();
          return container == null
              ? Stream.ofNullable(resource.agent())
              : Stream.of(new AgentId("ocf", "heartbeat", container.engine()));
        });
  }

  /** Finds an option whose scope includes this place. */
  Optional<OptionDefinition> findOption(String name) {
    OptionCatalogue catalogue = OptionCatalogue.load();
    return switch (kind) {
      case CLUSTER_OPTIONS -> catalogue.find(name, OptionScope.CLUSTER);
      case RESOURCE_DEFAULTS -> catalogue.find(name, OptionScope.RESOURCE);
      case RESOURCE_OPTIONS -> catalogue.find(name, OptionScope.RESOURCE, scopeOfResource());
      case OPERATION_DEFAULTS, OPERATION_OPTIONS -> catalogue.find(name, OptionScope.OPERATION);
      case NODE_ATTRIBUTES -> catalogue.find(name, OptionScope.NODE);
      case ALERT_OPTIONS -> catalogue.find(name, OptionScope.ALERT);
      case PARAMETERS ->
          catalogue
              .find(name, OptionScope.FENCE_DEVICE)
              .filter(option -> agents().anyMatch(AgentId::isFenceDevice));
      default -> Optional.empty();
    };
  }

  private OptionScope scopeOfResource() {
    return switch (resources.get(0).kind()) {
      case GROUP -> OptionScope.GROUP;
      case CLONE, BUNDLE -> OptionScope.CLONE;
      default -> OptionScope.RESOURCE;
    };
  }

  /** Creates a finding that points to a key of this place. */
  Finding toFinding(String check, String key, String problem, String consequence) {
    if (kind.part == Finding.Part.ALERT) {
      return Finding.ofCluster(check, "in the alert " + owner + ", " + problem, consequence)
          .at(kind.part, owner);
    }
    if (operation != null) {
      return Finding.ofResource(
              check, owner, "in its " + operation.name() + ", " + problem, consequence)
          .at(kind.part, operation.name());
    }
    return Finding.of(check, kind.subjectKind, owner, problem, consequence).at(kind.part, key);
  }
}
