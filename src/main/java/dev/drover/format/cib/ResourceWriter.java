package dev.drover.format.cib;

import dev.drover.format.configuration.ResourceTemplates;
import dev.drover.format.xml.XmlElement;
import dev.drover.model.AgentId;
import dev.drover.model.ResourceKind;
import dev.drover.model.config.ContainerConfig;
import dev.drover.model.config.ResourceConfig;
import dev.drover.model.config.ResourceConfig.OperationConfig;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Writes resources as XML elements. A template that is not known contains only its agent, because
 * its settings were merged into the primitives.
 */
final class ResourceWriter {
  private final Map<String, AgentId> templates = new LinkedHashMap<>();

  private final Map<String, ResourceConfig> knownTemplates = new LinkedHashMap<>();

  private ResourceWriter() {}

  static XmlElement resourcesElement(
      List<ResourceConfig> resources, List<ResourceConfig> knownTemplates) {
    ResourceWriter writer = new ResourceWriter();
    XmlElement list = XmlElement.of("resources");
    for (ResourceConfig template : knownTemplates) {
      writer.knownTemplates.put(template.id(), template);
      XmlElement content = writer.writeResource(template);
      list.add(new XmlElement("template", content.attributes(), content.children(), "", 0, 0));
    }
    resources.forEach(resource -> list.add(writer.writeResource(resource)));
    writer.templates.forEach((id, agent) -> list.add(elementWithAgent("template", id, agent)));
    return list;
  }

  /** Creates an element with the attributes of an agent. */
  static XmlElement elementWithAgent(String name, String id, AgentId agent) {
    return XmlElement.of(name)
        .with("id", id)
        .with("class", agent.standard())
        .with("provider", agent.provider())
        .with("type", agent.type());
  }

  private XmlElement writeResource(ResourceConfig merged) {
    ResourceConfig template = knownTemplates.get(merged.template());
    AgentId agent = merged.agent();
    // In a CIB, a primitive has either a template or an agent.
    boolean hasOwnAgent = template != null && agent != null && !agent.equals(template.agent());
    ResourceConfig resource =
        template == null || hasOwnAgent
            ? merged
            : ResourceTemplates.withoutInherited(merged, template);
    XmlElement element =
        hasOwnAgent && agent != null
            ? elementWithAgent("primitive", merged.id(), agent)
            : resourceElement(resource);
    if (resource.container() != null) {
      addContainer(element, resource.id(), resource.container());
    }
    SettingWriter.addSets(element, "meta_attributes", resource.meta());
    SettingWriter.addSets(element, "instance_attributes", resource.parameters());
    SettingWriter.addSets(element, "utilization", resource.utilization());
    if (!resource.operations().isEmpty()) {
      XmlElement operations =
          element.add("operations").with("id", SettingWriter.validId(resource.id(), "operations"));
      resource.operations().forEach(operation -> operations.add(operationElement(operation)));
    }
    resource.members().forEach(member -> element.add(writeResource(member)));
    return element;
  }

  private XmlElement resourceElement(ResourceConfig resource) {
    AgentId agent = resource.agent();
    if (resource.kind() != ResourceKind.PRIMITIVE || agent == null) {
      return XmlElement.of(resource.kind().name().toLowerCase(Locale.ROOT))
          .with("id", resource.id());
    }
    if (resource.template() == null) {
      return elementWithAgent("primitive", resource.id(), agent);
    }
    if (!knownTemplates.containsKey(resource.template())) {
      templates.putIfAbsent(resource.template(), agent);
    }
    return XmlElement.of("primitive")
        .with("id", resource.id())
        .with("template", resource.template());
  }

  private static XmlElement operationElement(OperationConfig operation) {
    XmlElement element =
        XmlElement.of("op")
            .with("id", SettingWriter.nullIfEmpty(operation.id()))
            .with("name", operation.name())
            .with("interval", operation.interval());
    element.attributes().putAll(operation.attributes());
    SettingWriter.addSets(element, "meta_attributes", operation.meta());
    SettingWriter.addSets(element, "instance_attributes", operation.parameters());
    return element;
  }

  private static void addContainer(XmlElement bundle, String name, ContainerConfig container) {
    bundle.add(container.engine()).withAll(container.attributes());
    if (!container.network().isEmpty() || !container.ports().isEmpty()) {
      XmlElement network = bundle.add("network").withAll(container.network());
      addMappings(network, "port-mapping", name + "-port-", container.ports());
    }
    if (!container.storage().isEmpty()) {
      XmlElement storage = bundle.add("storage");
      addMappings(storage, "storage-mapping", name + "-storage-", container.storage());
    }
  }

  /** Adds mappings. The CIB requires an id for each, which cluster files do not have. */
  private static void addMappings(
      XmlElement parent, String element, String prefix, List<Map<String, String>> mappings) {
    for (int i = 0; i < mappings.size(); i++) {
      XmlElement mapping = parent.add(element).withAll(mappings.get(i));
      mapping.attributes().putIfAbsent("id", prefix + i);
    }
  }
}
