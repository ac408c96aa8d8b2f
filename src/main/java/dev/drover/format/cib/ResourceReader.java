package dev.drover.format.cib;

import dev.drover.format.InputException;
import dev.drover.format.OptionDefinition.OptionScope;
import dev.drover.format.cib.SettingReader.FormerNames;
import dev.drover.format.configuration.ConfigurationBuilder;
import dev.drover.format.xml.XmlElement;
import dev.drover.model.AgentId;
import dev.drover.model.DurationParser;
import dev.drover.model.ResourceKind;
import dev.drover.model.Score;
import dev.drover.model.config.ContainerConfig;
import dev.drover.model.config.ResourceConfig;
import dev.drover.model.config.ResourceConfig.OperationConfig;
import dev.drover.model.config.SettingSet;
import dev.drover.model.task.Task;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Reads the resources of a CIB, and merges templates into primitives. */
final class ResourceReader {
  /** Attributes that {@link OperationConfig} has components for, and one that is ignored. */
  private static final Set<String> OPERATION_ATTRIBUTES =
      Set.of("id", "name", "interval", "description");

  static final List<String> ELEMENT_NAMES =
      List.of("primitive", "group", "clone", "bundle", "master");
  private static final List<String> ENGINES = List.of("docker", "podman");

  private final CibDocument document;
  private final SettingReader settingReader;

  private final ConfigurationBuilder<XmlElement> builder;
  private final Map<String, XmlElement> templateElements = new LinkedHashMap<>();

  /** The templates that were used. Others may be invalid. */
  private final Map<String, ResourceConfig> templates = new HashMap<>();

  ResourceReader(CibDocument document, ConfigurationBuilder<XmlElement> builder) {
    this.document = document;
    this.settingReader = new SettingReader(document);

    this.builder = builder;
  }

  List<ResourceConfig> read(XmlElement resources) throws InputException {
    resources
        .children("template")
        .forEach(template -> templateElements.put(template.id(), template));
    return readChildren(resources);
  }

  /** Reads all templates, except invalid ones. The document must throw at the first problem. */
  List<ResourceConfig> readTemplates(XmlElement configuration) {
    return configuration
        .grandchildren("resources")
        .filter(element -> element.is("template"))
        .flatMap(element -> readTemplateIfValid(element).stream())
        .toList();
  }

  private Optional<ResourceConfig> readTemplateIfValid(XmlElement element) {
    try {
      return Optional.of(readPrimitive(element, readAgent(element), null));
    } catch (InputException invalid) {
      return Optional.empty();
    }
  }

  private List<ResourceConfig> readChildren(XmlElement parent) throws InputException {
    List<ResourceConfig> found = new ArrayList<>();
    for (XmlElement child : parent.children()) {
      if (child.is("primitive")) {
        found.add(readPrimitive(child));
      } else if (child.is("group")) {
        found.add(readCollective(child, ResourceKind.GROUP, readChildren(child), null));
      } else if (child.is("clone", "master")) {
        found.add(readClone(child));
      } else if (child.is("bundle")) {
        found.add(
            readCollective(child, ResourceKind.BUNDLE, readChildren(child), readContainer(child)));
      }
    }
    return found;
  }

  private ResourceConfig readPrimitive(XmlElement element) throws InputException {
    String templateId = element.get("template");
    ResourceConfig template = templateId == null ? null : findTemplate(templateId, element);
    ResourceConfig own =
        readPrimitive(
            element, template == null ? readAgent(element) : template.agent(), templateId);
    builder.locateResource(own.id(), element);
    return builder.completePrimitive(own, template);
  }

  private @Nullable ResourceConfig findTemplate(String id, XmlElement user) throws InputException {
    XmlElement element = templateElements.get(id);
    if (element == null) {
      document.addUnknownWord(user, id, "the id of a template", templateElements.keySet());
      return null;
    }
    ResourceConfig known = templates.get(id);
    if (known != null) {
      return known;
    }
    ResourceConfig template = readPrimitive(element, readAgent(element), null);
    templates.put(id, template);
    return template;
  }

  private AgentId readAgent(XmlElement element) throws InputException {
    return document.intern(
        new AgentId(
            document.requiredAttribute(element, "class"),
            element.get("provider"),
            document.requiredAttribute(element, "type")));
  }

  private ResourceConfig readPrimitive(
      XmlElement element, @Nullable AgentId agent, @Nullable String templateId)
      throws InputException {
    OptionScope[] parameterScopes =
        agent != null && agent.isFenceDevice()
            ? new OptionScope[] {OptionScope.FENCE_DEVICE}
            : new OptionScope[0];
    return new ResourceConfig(
        document.requiredAttribute(element, "id"),
        ResourceKind.PRIMITIVE,
        agent,
        templateId,
        settingReader.readOptions(element, OptionScope.RESOURCE),
        settingReader.readParameters(element, parameterScopes),
        settingReader.readSets(element, "utilization", SettingReader.SettingKind.OTHER),
        readOperations(element),
        List.of(),
        null);
  }

  private ResourceConfig readClone(XmlElement element) throws InputException {
    List<ResourceConfig> members = readChildren(element);
    if (members.isEmpty()) {
      document.addProblem(element, element.toString(), "a primitive or a group in it", null);
    }
    ResourceConfig clone =
        readCollective(element, ResourceKind.CLONE, members.stream().limit(1).toList(), null);
    if (element.is("master")) {
      // This former element always means a promotable clone, even if its options contradict.
      clone
          .meta()
          .add(
              0,
              new SettingSet(
                  clone.id() + "-master", Score.INFINITY, null, Map.of("promotable", "true")));
    }
    return clone;
  }

  private ResourceConfig readCollective(
      XmlElement element,
      ResourceKind kind,
      List<ResourceConfig> members,
      @Nullable ContainerConfig container)
      throws InputException {
    String id = document.requiredAttribute(element, "id");
    builder.locateResource(id, element);
    return new ResourceConfig(
        id,
        kind,
        null,
        null,
        settingReader.readOptions(
            element,
            OptionScope.RESOURCE,
            kind == ResourceKind.GROUP ? OptionScope.GROUP : OptionScope.CLONE),
        settingReader.readParameters(element),
        settingReader.readSets(element, "utilization", SettingReader.SettingKind.OTHER),
        List.of(),
        members,
        container);
  }

  private ContainerConfig readContainer(XmlElement bundle) throws InputException {
    Optional<XmlElement> engine =
        bundle.children().stream().filter(c -> ENGINES.contains(c.name())).findFirst();
    if (engine.isEmpty()) {
      document.addProblem(bundle, bundle.toString(), "one of <docker> and <podman> in it", null);
      return new ContainerConfig("", Map.of(), Map.of(), List.of(), List.of());
    }
    Map<String, String> attributes = new LinkedHashMap<>(engine.get().attributes());
    String formerPromotedMax = attributes.remove("masters");
    if (formerPromotedMax != null) {
      attributes.putIfAbsent("promoted-max", formerPromotedMax);
    }
    Optional<XmlElement> network = bundle.child("network");
    return new ContainerConfig(
        engine.get().name(),
        attributes,
        network.map(XmlElement::attributes).orElse(Map.of()),
        bundle
            .grandchildren("network")
            .filter(e -> e.is("port-mapping"))
            .map(XmlElement::attributes)
            .toList(),
        bundle
            .grandchildren("storage")
            .filter(e -> e.is("storage-mapping"))
            .map(XmlElement::attributes)
            .toList());
  }

  /** Reads the operations of a primitive or template. */
  private List<OperationConfig> readOperations(XmlElement resource) throws InputException {
    Optional<XmlElement> element = resource.child("operations");
    List<OperationConfig> operations = new ArrayList<>();
    if (element.isPresent()) {
      XmlElement list = document.resolve(element.get()).orElse(element.get());
      for (XmlElement operation : document.resolvedChildren(list, "op")) {
        operations.add(builder.locate(readOperation(operation), operation));
      }
    }
    return operations;
  }

  private OperationConfig readOperation(XmlElement element) throws InputException {
    Map<String, String> attributes = new LinkedHashMap<>();
    element
        .attributes()
        .forEach((name, value) -> {
          if (!OPERATION_ATTRIBUTES.contains(name)) {
            String current = FormerNames.currentMetaValue(name, value);
            attributes.put(name, current);
            settingReader.warnIfIneffective(element, name, current, OptionScope.OPERATION);
          }
        });
    warnAboutInterval(element);
    return new OperationConfig(
        element.id(),
        document.requiredAttribute(element, "name"),
        element.get("interval", "0"),
        attributes,
        settingReader.readOptions(element, OptionScope.OPERATION),
        settingReader.readParameters(element));
  }

  private void warnAboutInterval(XmlElement element) {
    String interval = element.get("interval");
    if (interval == null && Task.MONITOR.matches(element.get("name", ""))) {
      document.addWarning(
          element,
          element.toString(),
          "an attribute `interval`, because the resource is not monitored otherwise",
          null);
    } else if (interval != null && DurationParser.parse(interval).isEmpty()) {
      document.addWarning(
          element,
          interval,
          "an interval such as 10s, because the operation does not recur otherwise",
          null);
    }
  }
}
