package dev.drover.format.yaml;

import dev.drover.format.OptionDefinition.OptionScope;
import dev.drover.format.SpellingSuggestion;
import dev.drover.format.configuration.ConfigurationBuilder;
import dev.drover.format.yaml.YamlNode.TextPosition;
import dev.drover.model.AgentId;
import dev.drover.model.ResourceKind;
import dev.drover.model.config.CheckConfig;
import dev.drover.model.config.ContainerConfig;
import dev.drover.model.config.ResourceConfig;
import dev.drover.model.config.SettingSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads resources and templates of a cluster file. */
final class ResourceReader {
  private static final List<String> STANDARDS =
      List.of("ocf", "systemd", "lsb", "service", "stonith", "compose");
  private static final List<String> KINDS = List.of("primitive", "group", "clone", "bundle");
  private static final List<String> TEMPLATE_KEYS =
      List.of(
          "template",
          "agent",
          "options",
          "parameters",
          "utilization",
          "operations",
          "checks",
          "roles");
  private static final List<String> PRIMITIVE_KEYS =
      Stream.concat(Stream.of("primitive", "agent"), TEMPLATE_KEYS.stream()).distinct().toList();
  static final List<String> CONTAINER_KEYS =
      List.of(
          "engine",
          "image",
          "replicas",
          "replicas-per-host",
          "promoted-max",
          "options",
          "network",
          "run-command");

  private final ProblemCollector problems;
  private final KnownNames names;
  private final SettingReader settingReader;
  private final OperationReader operationReader;
  private final ConfigurationBuilder<TextPosition> builder;
  private final Map<String, ResourceConfig> templates = new LinkedHashMap<>();

  ResourceReader(
      ProblemCollector problems, KnownNames names, ConfigurationBuilder<TextPosition> builder) {
    this.problems = problems;
    this.names = names;
    this.settingReader = new SettingReader(problems);
    this.operationReader = new OperationReader(problems, settingReader, builder);
    this.builder = builder;
  }

  /** Reads a template. Call this before reading the resources that use it. */
  ResourceConfig readTemplate(YamlNode node) {
    MapReader mapReader = MapReader.open(node, "a template", TEMPLATE_KEYS, problems);
    String id = mapReader.newName("template");
    names.addTemplateOrTag(id, mapReader.valuePosition("template"));
    ResourceConfig template = readPrimitive(mapReader, id, null);
    templates.put(id, template);
    return template;
  }

  /** Reads a resource with its members. */
  @Nullable ResourceConfig read(YamlNode node) {
    return read(node, KINDS);
  }

  private @Nullable ResourceConfig read(YamlNode node, List<String> allowed) {
    if (!(node instanceof YamlNode.Mapping map)) {
      problems.add(
          node.position(),
          node.displayText(),
          "a resource such as {primitive: web, agent: systemd:nginx}",
          node instanceof YamlNode.Scalar
              ? "define the resource here, instead of naming it"
              : null);
      return null;
    }
    String kind = KINDS.stream().filter(map.entries()::containsKey).findFirst().orElse("");
    if (!allowed.contains(kind)) {
      var keys = kind.isEmpty() ? map.entries().keySet() : List.of(kind);
      problems.addUnknownKind(node.position(), keys, "a resource", allowed);
      return null;
    }
    ResourceConfig resource =
        switch (kind) {
          case "primitive" -> readPrimitive(node);
          case "group" -> readGroup(node);
          case "clone" -> readClone(node);
          default -> readBundle(node);
        };
    names.addResource(resource);
    builder.locateResource(resource.id(), node.position());
    return resource;
  }

  private String readNewId(MapReader mapReader, String key) {
    String id = mapReader.newName(key);
    names.addResourceName(id, mapReader.valuePosition(key));
    return id;
  }

  private ResourceConfig readPrimitive(YamlNode node) {
    MapReader mapReader = MapReader.open(node, "a primitive", PRIMITIVE_KEYS, problems);
    String id = readNewId(mapReader, "primitive");
    String templateId = mapReader.text("template");
    ResourceConfig template = templateId == null ? null : templates.get(templateId);
    if (templateId != null && template == null) {
      problems.addUnknownWord(
          mapReader.valuePosition("template"),
          templateId,
          "the name of a template",
          templates.keySet());
    }
    return readPrimitive(mapReader, id, template);
  }

  private ResourceConfig readPrimitive(
      MapReader mapReader, String id, @Nullable ResourceConfig template) {
    AgentId agent = template == null ? null : template.agent();
    if (agent == null || mapReader.hasKey("agent")) {
      String text = mapReader.requiredText("agent");
      agent = text.isEmpty() ? null : parseAgent(text, mapReader.valuePosition("agent"));
    }
    boolean isFenceDevice = agent != null && agent.isFenceDevice();
    OptionScope[] parameterScopes =
        isFenceDevice ? new OptionScope[] {OptionScope.FENCE_DEVICE} : new OptionScope[0];
    if (mapReader.hasKey("roles")
        && agent != null
        && agent.standard().matches("ocf|stonith|check")) {
      String expected = "a systemd, Compose or LSB service with `roles`";
      mapReader.reject("roles", agent.toString(), expected);
    }
    List<SettingSet> options =
        settingReader.readOptions(mapReader.node("options"), id + "-options", OptionScope.RESOURCE);
    return builder.completePrimitive(
        new ResourceConfig(
            id,
            ResourceKind.PRIMITIVE,
            agent,
            template == null ? null : template.id(),
            CheckSections.read(mapReader, id, options, problems),
            settingReader.readValues(
                mapReader.node("parameters"), id + "-parameters", parameterScopes),
            settingReader.readValues(mapReader.node("utilization"), id + "-utilization"),
            operationReader.read(mapReader.node("operations"), id),
            List.of(),
            null),
        template);
  }

  private ResourceConfig readGroup(YamlNode node) {
    MapReader mapReader =
        MapReader.open(
            node, "a group", List.of("group", "options", "parameters", "members"), problems);
    String id = readNewId(mapReader, "group");

    List<YamlNode> items = mapReader.items("members");
    List<ResourceConfig> members =
        items.stream()
            .flatMap(each -> Stream.ofNullable(read(each, List.of("primitive"))))
            .toList();
    boolean hasOtherValue =
        mapReader.hasKey("members") && !(mapReader.node("members") instanceof YamlNode.Sequence);
    if (items.isEmpty() && !hasOtherValue) {
      mapReader.reject("group", id, "a group with at least one member under `members`");
    }
    List<SettingSet> meta = readOptions(mapReader, id, OptionScope.GROUP);
    return collectiveResource(mapReader, id, ResourceKind.GROUP, meta, members, null);
  }

  private ResourceConfig readClone(YamlNode node) {
    MapReader mapReader =
        MapReader.open(node, "a clone", List.of("clone", "options", "parameters", "of"), problems);
    String id = readNewId(mapReader, "clone");
    List<SettingSet> meta = readOptions(mapReader, id, OptionScope.CLONE);
    List<ResourceConfig> content = readContent(mapReader, true, List.of("primitive", "group"));
    return collectiveResource(mapReader, id, ResourceKind.CLONE, meta, content, null);
  }

  private List<SettingSet> readOptions(MapReader collective, String id, OptionScope scope) {
    return settingReader.readOptions(
        collective.node("options"), id + "-options", OptionScope.RESOURCE, scope);
  }

  private List<ResourceConfig> readContent(
      MapReader mapReader, boolean isRequired, List<String> kinds) {
    YamlNode inner = mapReader.node("of");
    if (inner == null) {
      if (isRequired) {
        mapReader.addMissing("of");
      }
      return List.of();
    }
    ResourceConfig member = read(inner, kinds);
    return member == null ? List.of() : List.of(member);
  }

  private ResourceConfig readBundle(YamlNode node) {
    MapReader mapReader =
        MapReader.open(
            node,
            "a bundle",
            List.of(
                "bundle",
                "container",
                "network",
                "ports",
                "storage",
                "options",
                "parameters",
                "of"),
            problems);
    String id = readNewId(mapReader, "bundle");
    MapReader containerReader =
        MapReader.open(
            mapReader.requiredNode("container"), "a container", CONTAINER_KEYS, problems);
    String engine =
        Objects.requireNonNullElse(
            containerReader.oneOf("engine", List.of("docker", "podman")), "podman");
    containerReader.requiredText("image");
    Map<String, String> attributes = new LinkedHashMap<>(MapReader.texts(containerReader));
    attributes.remove("engine");
    attributes.forEach((name, value) ->
        settingReader.checkInstanceCount(name, value, containerReader.valuePosition(name)));
    ContainerConfig config =
        new ContainerConfig(
            engine,
            attributes,
            mapReader.map("network"),
            readMaps(mapReader, "ports"),
            readMaps(mapReader, "storage"));
    List<SettingSet> meta = readOptions(mapReader, id, OptionScope.CLONE);
    List<ResourceConfig> content = readContent(mapReader, false, List.of("primitive"));
    return collectiveResource(mapReader, id, ResourceKind.BUNDLE, meta, content, config);
  }

  private List<Map<String, String>> readMaps(MapReader mapReader, String key) {
    return mapReader.items(key).stream()
        .map(each -> MapReader.texts(MapReader.openWithAnyKeys(each, key, problems)))
        .toList();
  }

  private ResourceConfig collectiveResource(
      MapReader mapReader,
      String id,
      ResourceKind kind,
      List<SettingSet> meta,
      List<ResourceConfig> members,
      @Nullable ContainerConfig container) {
    return new ResourceConfig(
        id,
        kind,
        null,
        null,
        meta,
        settingReader.readValues(mapReader.node("parameters"), id + "-parameters"),
        List.of(),
        List.of(),
        members,
        container);
  }

  /** Reads agent names such as {@code ocf:heartbeat:IPaddr2}. */
  private @Nullable AgentId parseAgent(String text, TextPosition position) {
    String[] words = text.split(":", -1);
    boolean ocf = words[0].equals("ocf");
    boolean complete =
        words.length == (ocf ? 3 : 2) && List.of(words).stream().noneMatch(String::isEmpty);
    if ((complete && STANDARDS.contains(words[0]))
        || text.equals(CheckConfig.NODE_AGENT.toString())) {
      return AgentId.parse(text);
    }
    String others = String.join(", ", STANDARDS.subList(1, STANDARDS.size()));
    problems.add(
        position,
        text,
        "an agent: ocf:PROVIDER:TYPE, or one of " + others + " with :TYPE",
        suggestAgent(words));
    return null;
  }

  private static @Nullable String suggestAgent(String[] words) {
    String last = words[words.length - 1];
    if (last.isEmpty()) {
      return null;
    }
    if (words[0].equals("ocf")) {
      return SpellingSuggestion.didYouMean(
          "ocf:" + (words.length == 4 ? words[2] : "heartbeat") + ":" + last);
    }
    if (words.length == 1) {
      return "did you mean `ocf:heartbeat:" + last + "` or `systemd:" + last + "`?";
    }
    return SpellingSuggestion.hint(words[0], STANDARDS);
  }
}
