package dev.drover.format.cib;

import dev.drover.format.UniqueName;
import dev.drover.format.configuration.ConfigurationWithTemplates;
import dev.drover.format.xml.XmlElement;
import dev.drover.format.xml.XmlWriter;
import dev.drover.model.NodeKind;
import dev.drover.model.Score;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.Configuration.FencingLevel;
import dev.drover.model.config.NodeConfig;
import dev.drover.model.config.ResourceConfig;
import dev.drover.model.config.SettingSet;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.ReportedClusterStatus;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/** Writes a cluster state as a Cluster Information Base. */
public final class CibWriter {
  private static final Set<String> ELEMENTS_WITHOUT_REFERENCES =
      Set.of(
          "nvpair",
          "meta_attributes",
          "instance_attributes",
          "utilization",
          "cluster_property_set",
          "op",
          "resource_set",
          "rule",
          "expression",
          "date_expression",
          "date_spec",
          "duration",
          "rsc_expression",
          "op_expression",
          "port-mapping",
          "storage-mapping");
  private static final Set<String> REFERENCE_ELEMENTS = Set.of("resource_ref", "obj_ref");

  /** The feature set of Pacemaker 2.1.5, which rejects later ones. pcs requires one. */
  private static final String FEATURE_SET = "3.16.1";

  private CibWriter() {}

  /**
   * Writes a state as indented XML that {@link CibReader} reads back. Writes the status of each
   * node at once, because the XML tree of all nodes may be much larger than the state.
   *
   * <p>Three things change their form, but not their meaning: a condition that is not a combination
   * becomes a combination with one part; characters that XML does not allow become U+FFFD;
   * duplicate ids get a number, unless something may refer to them.
   *
   * @param out the destination; stays open
   * @throws IOException if writing fails
   */
  public static void write(ClusterState state, Writer out) throws IOException {
    write(withUniqueIds(state.configuration()), state, out);
  }

  /**
   * Writes a state for Pacemaker's tools: with its templates and defaults, and in the words of the
   * schema.
   *
   * @param onViolation receives each attribute that the schema does not allow
   */
  public static void writeForPacemaker(
      ClusterState original,
      List<ResourceConfig> templates,
      Writer out,
      Consumer<String> onViolation)
      throws IOException {
    ClusterState state = original.asCib();
    XmlElement configuration =
        configurationElement(new ConfigurationWithTemplates(state.configuration(), templates));
    configuration
        .selfAndDescendants()
        .filter(element -> element.is("op"))
        .toList()
        .forEach(CibWriter::adaptOperation);
    renameDuplicateIds(configuration);
    for (XmlElement element : configuration.selfAndDescendants().toList()) {
      element
          .attributes()
          .forEach((name, value) -> {
            if (!CibSchema.isKnown(element.name(), name, value)) {
              onViolation.accept("`%s=%s` in %s".formatted(name, value, element));
            }
          });
    }
    write(configuration, state, out);
  }

  /** Turns the options that the schema does not allow as attributes into meta attributes. */
  private static void adaptOperation(XmlElement operation) {
    operation.attributes().put("id", SettingWriter.validId(operation.id()));
    operation.attributes().replaceAll(CibSchema.DEFAULT::spell);
    Map<String, String> options = new LinkedHashMap<>(operation.attributes());
    options.entrySet().removeIf(each -> CibSchema.isKnown("op", each.getKey(), each.getValue()));
    if (!options.isEmpty()) {
      operation.attributes().keySet().removeAll(options.keySet());
      SettingWriter.addSets(
          operation,
          "meta_attributes",
          List.of(SettingSet.unconditional(operation.id() + "-meta_attributes", options)));
    }
  }

  private static void write(XmlElement configuration, ClusterState state, Writer out)
      throws IOException {
    try {
      XmlWriter xml = new XmlWriter(out);
      xml.writeDeclaration();
      xml.startElement(rootElement(state.status()));
      xml.writeTree(configuration);
      xml.startElement(XmlElement.of("status"));
      StatusWriter.writeParts(state, xml::writeTree);
      xml.endElement();
      xml.endElement();
      xml.endDocument();
    } catch (UncheckedIOException problem) {
      throw problem.getCause();
    }
  }

  /** Returns the whole state as one tree, which may need much more memory than the state. */
  static XmlElement toTree(ClusterState state) {
    XmlElement cib = rootElement(state.status());
    cib.add(withUniqueIds(state.configuration()));
    XmlElement status = cib.add("status");
    StatusWriter.writeParts(state, part -> status.add(part));
    return cib;
  }

  private static XmlElement rootElement(ReportedClusterStatus status) {
    return XmlElement.of("cib")
        .with("validate-with", CibSchema.DEFAULT)
        .with("crm_feature_set", FEATURE_SET)
        .with("admin_epoch", 0)
        .with("epoch", 1)
        .with("num_updates", 0)
        .with("have-quorum", status.quorate() ? 1 : 0)
        .with("no-quorum-panic", status.fenceWithoutQuorum() ? 1 : null)
        .with("dc-uuid", status.leader())
        .with("execution-date", status.executionDate());
  }

  private static XmlElement withUniqueIds(Configuration configuration) {
    XmlElement element =
        configurationElement(new ConfigurationWithTemplates(configuration, List.of()));
    renameDuplicateIds(element);
    return element;
  }

  /** Returns the element {@code <configuration>}, in which ids may occur twice. */
  static XmlElement configurationElement(ConfigurationWithTemplates content) {
    Configuration configuration = content.configuration();
    XmlElement element = XmlElement.of("configuration");
    XmlElement options = element.add("crm_config");
    SettingWriter.addSets(
        options,
        "cluster_property_set",
        configuration.options().stream().map(CibWriter::withFormerNames).toList());
    XmlElement nodes = element.add("nodes");
    configuration.nodes().forEach(node -> nodes.add(nodeElement(node)));
    element.add(ResourceWriter.resourcesElement(configuration.resources(), content.templates()));
    element.add(ConstraintWriter.constraintsElement(configuration));
    addLevels(element, configuration.fencingLevels());
    addDefaults(element, "rsc_defaults", configuration.resourceDefaults());
    addDefaults(element, "op_defaults", configuration.operationDefaults());
    addTags(element, configuration.tags());
    AlertWriter.add(element, configuration.alerts());
    return element;
  }

  private static SettingSet withFormerNames(SettingSet options) {
    return options.withValues(SettingReader.FormerNames.formerOptions(options.values()));
  }

  private static XmlElement nodeElement(NodeConfig node) {
    XmlElement element =
        XmlElement.of("node")
            .with("id", node.id())
            .with("uname", node.name())
            .with("type", node.kind() == NodeKind.MEMBER ? null : "remote")
            .with("score", node.score().equals(Score.ZERO) ? null : node.score());
    SettingWriter.addSets(element, "instance_attributes", node.attributes());
    SettingWriter.addSets(element, "utilization", node.utilization());
    return element;
  }

  private static void addLevels(XmlElement configuration, List<FencingLevel> levels) {
    if (levels.isEmpty()) {
      return;
    }
    XmlElement topology = configuration.add("fencing-topology");
    for (FencingLevel level : levels) {
      topology
          .add("fencing-level")
          .with("id", SettingWriter.nullIfEmpty(level.id()))
          .with("target", level.target())
          .with("target-pattern", level.targetPattern())
          .with("target-attribute", level.targetAttribute())
          .with("target-value", level.targetValue())
          .with("index", level.index())
          .with("devices", String.join(",", level.devices()));
    }
  }

  private static void addDefaults(XmlElement configuration, String section, List<SettingSet> sets) {
    if (!sets.isEmpty()) {
      SettingWriter.addSets(configuration.add(section), "meta_attributes", sets);
    }
  }

  private static void addTags(XmlElement configuration, Map<String, List<String>> tags) {
    if (tags.isEmpty()) {
      return;
    }
    XmlElement list = configuration.add("tags");
    tags.forEach((tag, taggedIds) -> {
      XmlElement element = list.add("tag").with("id", tag);
      taggedIds.forEach(taggedId -> element.add("obj_ref").with("id", taggedId));
    });
  }

  /**
   * Replaces duplicate ids of elements that nothing refers to. Cluster files have no such ids, and
   * settings of a template appear in each of its primitives. Pacemaker rejects a CIB with duplicate
   * ids. Adds a number to every duplicate id of a configuration.
   */
  private static void renameDuplicateIds(XmlElement configuration) {
    Set<String> usedIds = new HashSet<>();
    configuration
        .selfAndDescendants()
        .filter(element ->
            !ELEMENTS_WITHOUT_REFERENCES.contains(element.name())
                && !REFERENCE_ELEMENTS.contains(element.name()))
        .forEach(element -> usedIds.add(element.id()));
    configuration
        .selfAndDescendants()
        .filter(element ->
            ELEMENTS_WITHOUT_REFERENCES.contains(element.name()) && !element.id().isEmpty())
        .forEach(part -> part.attributes().put("id", UniqueName.of(part.id(), 2, usedIds::add)));
  }
}
