package dev.drover.format.yaml;

import dev.drover.format.OptionCatalogue;
import dev.drover.format.OptionDefinition.OptionScope;
import dev.drover.format.OptionDefinition.OptionType;
import dev.drover.format.configuration.ResourceTemplates;
import dev.drover.model.DurationFormat;
import dev.drover.model.DurationParser;
import dev.drover.model.Grouping;
import dev.drover.model.config.CheckConfig;
import dev.drover.model.config.ContainerConfig;
import dev.drover.model.config.ResourceConfig;
import dev.drover.model.config.ResourceConfig.OperationConfig;
import dev.drover.model.config.SettingSet;
import dev.drover.model.task.Task;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Writes resources and templates as {@link ResourceReader} reads them. */
final class ResourceWriter {
  private final Omissions omissions;
  private final SettingWriter settingWriter;

  /** What all resources of a template have in common, by the name of the template. */
  private final Map<String, ResourceConfig> templates = new LinkedHashMap<>();

  private final List<ResourceConfig> resources;

  /**
   * Creates a writer.
   *
   * @param knownTemplates the templates of the file; others are reconstructed
   * @param omissions receives a text for each part that a cluster file cannot contain
   */
  ResourceWriter(
      List<ResourceConfig> resources, List<ResourceConfig> knownTemplates, Omissions omissions) {
    this.resources = resources;
    this.omissions = omissions;
    this.settingWriter = new SettingWriter(omissions);
    Map<String, List<ResourceConfig>> users =
        resources.stream()
            .flatMap(ResourceConfig::selfAndDescendants)
            .filter(resource -> resource.template() != null)
            .collect(Grouping.by(resource -> String.valueOf(resource.template())));
    for (ResourceConfig template : knownTemplates) {
      templates.put(
          template.id(), inheritedPart(template, users.getOrDefault(template.id(), List.of())));
    }
    users.forEach((template, primitives) ->
        templates.computeIfAbsent(template, id -> common(id, primitives)));
  }

  /** Returns a template without the sets that each primitive must keep because of their scores. */
  private ResourceConfig inheritedPart(ResourceConfig template, List<ResourceConfig> primitives) {
    Function<Function<ResourceConfig, List<SettingSet>>, List<SettingSet>> inherited =
        sets -> {
          if (sets.apply(template).isEmpty() || hasOneScore(primitives, sets)) {
            return sets.apply(template);
          }
          omissions.add(
              "settings of the template %s: its resources have copies, because scores differ"
                  .formatted(template.id()));
          return List.of();
        };
    return template.withSettings(
        inherited.apply(ResourceConfig::meta),
        inherited.apply(ResourceConfig::parameters),
        inherited.apply(ResourceConfig::utilization),
        template.operations());
  }

  /** Reconstructs a template, because readers merge it into its primitives. */
  private static ResourceConfig common(String template, List<ResourceConfig> primitives) {
    ResourceConfig first = primitives.get(0);
    return new ResourceConfig(
        template,
        first.kind(),
        first.agent(),
        null,
        commonSettings(primitives, ResourceConfig::meta),
        commonSettings(primitives, ResourceConfig::parameters),
        commonSettings(primitives, ResourceConfig::utilization),
        commonEnd(primitives, ResourceConfig::operations, OperationConfig::id),
        List.of(),
        null);
  }

  /**
   * Returns the setting sets of a template. If scores differ, each primitive keeps all sets,
   * because the order of precedence then depends on all of them.
   */
  private static List<SettingSet> commonSettings(
      List<ResourceConfig> primitives, Function<ResourceConfig, List<SettingSet>> sets) {
    return hasOneScore(primitives, sets) ? commonEnd(primitives, sets, SettingSet::id) : List.of();
  }

  private static boolean hasOneScore(
      List<ResourceConfig> primitives, Function<ResourceConfig, List<SettingSet>> sets) {
    return primitives.stream()
            .flatMap(primitive -> sets.apply(primitive).stream())
            .map(SettingSet::score)
            .distinct()
            .count()
        <= 1;
  }

  /**
   * Returns the last elements that are the same in all lists. An element whose id begins with the
   * name of a primitive is its own.
   */
  private static <T> List<T> commonEnd(
      List<ResourceConfig> primitives,
      Function<ResourceConfig, List<T>> parts,
      Function<T, String> id) {
    List<T> first = parts.apply(primitives.get(0));
    int count = first.size();
    for (ResourceConfig primitive : primitives) {
      List<T> other = parts.apply(primitive);
      int same = 0;
      while (same < Math.min(count, other.size())) {
        T part = other.get(other.size() - same - 1);
        boolean isOwn = id.apply(part).startsWith(primitive.id() + "-");
        if (isOwn || !part.equals(first.get(first.size() - same - 1))) {
          break;
        }
        same++;
      }
      count = same;
    }
    return first.subList(first.size() - count, first.size());
  }

  List<YamlNode> writeTemplates() {
    return templates.values().stream()
        .map(template -> {
          MapBuilder map = new MapBuilder().put("template", template.id());
          return putPrimitive(map.put("agent", agent(template)), template).build();
        })
        .toList();
  }

  List<YamlNode> writeResources() {
    return resources.stream().map(this::write).toList();
  }

  private YamlNode write(ResourceConfig resource) {
    return switch (resource.kind()) {
      case PRIMITIVE -> primitive(resource);
      case GROUP ->
          collective("group", resource, OptionScope.GROUP)
              .put("members", YamlNodes.list(resource.members().stream().map(this::write).toList()))
              .build();
      case CLONE -> putMember(collective("clone", resource, OptionScope.CLONE), resource).build();
      case BUNDLE -> bundle(resource);
    };
  }

  private MapBuilder collective(String key, ResourceConfig resource, OptionScope scope) {
    return new MapBuilder()
        .put(key, resource.id())
        .put(
            "options",
            settingWriter.options(resource.meta(), resource.id(), OptionScope.RESOURCE, scope))
        .put("parameters", settingWriter.values(resource.parameters(), resource.id()));
  }

  private MapBuilder putMember(MapBuilder map, ResourceConfig resource) {
    return map.put("of", resource.members().stream().findFirst().map(this::write).orElse(null));
  }

  private YamlNode primitive(ResourceConfig primitive) {
    if (distinctOperations(primitive).size() < primitive.operations().size()) {
      omissions.add(
          "operations of %s with the same name and interval as another: duplicates do not recur"
              .formatted(primitive.id()));
    }
    MapBuilder map = new MapBuilder().put("primitive", primitive.id());
    ResourceConfig template =
        primitive.template() == null ? null : templates.get(primitive.template());
    if (template == null) {
      return putPrimitive(map.put("agent", agent(primitive)), primitive).build();
    }
    boolean hasOtherAgent = !String.valueOf(agent(primitive)).equals(agent(template));
    map.put("template", template.id()).put("agent", hasOtherAgent ? agent(primitive) : null);
    return putPrimitive(map, ResourceTemplates.withoutInherited(primitive, template)).build();
  }

  private static @Nullable String agent(ResourceConfig resource) {
    return resource.agent() == null ? null : resource.agent().toString();
  }

  private MapBuilder putPrimitive(MapBuilder map, ResourceConfig primitive) {
    boolean isFenceDevice = primitive.agent() != null && primitive.agent().isFenceDevice();
    OptionScope[] parameterScopes =
        isFenceDevice ? new OptionScope[] {OptionScope.FENCE_DEVICE} : new OptionScope[0];
    String id = primitive.id();
    List<SettingSet> options =
        SettingSet.without(primitive.meta(), CheckConfig::isCheckOrRoleOption);
    return map.put("options", settingWriter.options(options, id, OptionScope.RESOURCE))
        .put("parameters", settingWriter.values(primitive.parameters(), id, parameterScopes))
        .put("utilization", settingWriter.values(primitive.utilization(), id))
        .put("operations", operations(primitive))
        .putAll(CheckSections.write(primitive.meta()));
  }

  /**
   * Returns the operations that count: of several with the same name and interval, only the first
   * one does. If it has an interval, it does not recur.
   */
  private List<OperationConfig> distinctOperations(ResourceConfig primitive) {
    if (omissions.keepsInvalidParts()) {
      return primitive.operations();
    }
    Map<String, OperationConfig> distinct = new LinkedHashMap<>();
    for (OperationConfig operation : primitive.operations()) {
      distinct.merge(
          operation.name() + " " + intervalMillis(operation),
          operation,
          (first, other) ->
              intervalMillis(first) == 0 || first.id().equals(other.id())
                  ? first
                  : disabled(first));
    }
    return List.copyOf(distinct.values());
  }

  private static OperationConfig disabled(OperationConfig operation) {
    Map<String, String> attributes = new LinkedHashMap<>(operation.attributes());
    attributes.put("enabled", "false");
    return new OperationConfig(
        operation.id(),
        operation.name(),
        operation.interval(),
        attributes,
        operation.meta(),
        operation.parameters());
  }

  private static long intervalMillis(OperationConfig operation) {
    return DurationParser.parseMillisOrZero(operation.interval());
  }

  private @Nullable YamlNode operations(ResourceConfig primitive) {
    List<OperationConfig> operations = new ArrayList<>();
    for (OperationConfig operation : distinctOperations(primitive)) {
      if (OperationReader.NAMES.contains(operation.name()) || omissions.keepsInvalidParts()) {
        operations.add(operation);
      } else {
        omissions.add(
            "the operation %s of %s: Drover does not know it"
                .formatted(operation.name(), primitive.id()));
      }
    }
    if (operations.stream().map(OperationConfig::name).distinct().count() < operations.size()) {
      return YamlNodes.list(
          operations.stream()
              .map(operation ->
                  new MapBuilder()
                      .put("operation", operation.name())
                      .putAll(operation(operation, primitive.id()))
                      .build())
              .toList());
    }
    MapBuilder map = new MapBuilder();
    for (OperationConfig operation : operations) {
      MapBuilder settings = operation(operation, primitive.id());
      boolean hasOnlyInterval =
          Task.MONITOR.matches(operation.name())
              && intervalMillis(operation) > 0
              && settings.hasOnlyKey("interval");
      map.put(
          operation.name(),
          hasOnlyInterval ? YamlNodes.text(interval(operation)) : settings.build());
    }
    return map.buildUnlessEmpty();
  }

  private static String interval(OperationConfig operation) {
    return OptionType.DURATION.accepts(operation.interval())
        ? operation.interval()
        : DurationFormat.format(Duration.ofMillis(intervalMillis(operation)));
  }

  private MapBuilder operation(OperationConfig operation, String resource) {
    String owner = operation.name() + " of " + resource;
    List<SettingSet> meta = SettingWriter.simplify(operation.meta());
    boolean needsOptions =
        meta.stream()
            .anyMatch(set ->
                set.condition() != null
                    || set.values().keySet().stream().anyMatch(OptionCatalogue::isCustom));
    Map<String, String> attributes = new LinkedHashMap<>(operation.attributes());
    if (!needsOptions) {
      meta.forEach(set -> set.values().forEach(attributes::putIfAbsent));
    }
    MapBuilder map = new MapBuilder();
    if (intervalMillis(operation) > 0) {
      map.put("interval", interval(operation));
    } else if (Task.MONITOR.matches(operation.name())) {
      // A monitor without this key could be a mistake.
      map.put("interval", "0");
    }
    settingWriter.checkedOptions(attributes, owner, OptionScope.OPERATION).forEach(map::put);
    return map.put(
            "options",
            needsOptions ? settingWriter.options(meta, owner, OptionScope.OPERATION) : null)
        .put("parameters", settingWriter.values(operation.parameters(), owner));
  }

  private YamlNode bundle(ResourceConfig bundle) {
    MapBuilder map = collective("bundle", bundle, OptionScope.CLONE);
    ContainerConfig config = bundle.container();
    if (config != null) {
      MapBuilder container =
          new MapBuilder().put("engine", config.engine().equals("podman") ? null : config.engine());
      config
          .attributes()
          .forEach((name, value) -> {
            if (ResourceReader.CONTAINER_KEYS.contains(name)) {
              container.put(name, value);
            } else if (!name.equals("id")) {
              omissions.add(
                  "the container attribute %s of %s: Drover does not know it"
                      .formatted(name, bundle.id()));
            }
          });
      map.put("container", container.build())
          .put("network", withoutId(config.network()).buildUnlessEmpty())
          .put("ports", mappings(config.ports()))
          .put("storage", mappings(config.storage()));
    }
    return putMember(map, bundle).build();
  }

  private static @Nullable YamlNode mappings(List<Map<String, String>> mappings) {
    return mappings.isEmpty()
        ? null
        : YamlNodes.list(mappings.stream().map(mapping -> withoutId(mapping).build()).toList());
  }

  private static MapBuilder withoutId(Map<String, String> values) {
    MapBuilder map = new MapBuilder();
    values.entrySet().stream()
        .filter(entry -> !entry.getKey().equals("id"))
        .forEach(entry -> map.put(entry.getKey(), entry.getValue()));
    return map;
  }
}
