package dev.drover.format.cib;

import dev.drover.format.InputException;
import dev.drover.format.OptionDefinition.OptionScope;
import dev.drover.format.cib.SettingReader.FormerNames;
import dev.drover.format.cib.SettingReader.SettingKind;
import dev.drover.format.configuration.ConfigurationBuilder;
import dev.drover.format.configuration.ConfigurationSize;
import dev.drover.format.xml.XmlElement;
import dev.drover.model.NodeKind;
import dev.drover.model.ResourceKind;
import dev.drover.model.Score;
import dev.drover.model.config.ColocationConstraint;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.Configuration.FencingLevel;
import dev.drover.model.config.LocationConstraint;
import dev.drover.model.config.NodeConfig;
import dev.drover.model.config.OrderConstraint;
import dev.drover.model.config.ResourceConfig;
import dev.drover.model.config.SettingSet;
import dev.drover.model.config.TicketConstraint;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Reads the {@code <configuration>} section of a CIB. */
final class ConfigurationReader {
  /** Pacemaker ignores higher levels. */
  private static final int MAX_FENCING_LEVEL = 9;

  private static final List<String> CONSTRAINTS =
      List.of("rsc_location", "rsc_colocation", "rsc_order", "rsc_ticket");

  private final CibDocument document;
  private final SettingReader settingReader;

  ConfigurationReader(CibDocument document, SettingReader settingReader) {
    this.document = document;
    this.settingReader = settingReader;
  }

  Configuration read(XmlElement configuration) throws InputException {
    CibVocabulary.check(configuration, document);
    List<SettingSet> options = new ArrayList<>();
    for (XmlElement section : configuration.children("crm_config").toList()) {
      options.addAll(
          settingReader.readSets(
              section, "cluster_property_set", SettingKind.OPTIONS, OptionScope.CLUSTER));
    }
    List<SettingSet> resourceDefaults =
        readDefaults(
            configuration,
            "rsc_defaults",
            OptionScope.RESOURCE,
            OptionScope.CLONE,
            OptionScope.GROUP);
    List<SettingSet> operationDefaults =
        readDefaults(configuration, "op_defaults", OptionScope.OPERATION);
    if (document.isBeforeVersion3()) {
      moveDefaults(options, FormerNames.RESOURCE_DEFAULTS, resourceDefaults);
      moveDefaults(options, FormerNames.OPERATION_DEFAULTS, operationDefaults);
    }
    List<NodeConfig> nodes = readNodes(configuration);
    List<ResourceConfig> resources = new ArrayList<>();
    ConfigurationBuilder<XmlElement> builder =
        new ConfigurationBuilder<>(new MistakeReporter(document));
    ResourceReader resourceReader = new ResourceReader(document, builder);
    for (XmlElement list : configuration.children("resources").toList()) {
      rejectDuplicates(list, ResourceReader.ELEMENT_NAMES);
      resources.addAll(resourceReader.read(list));
    }
    Map<String, List<String>> tags = readTags(configuration);
    Set<String> known = constraintTargets(configuration);
    List<LocationConstraint> locations = new ArrayList<>();
    List<ColocationConstraint> colocations = new ArrayList<>();
    List<OrderConstraint> orders = new ArrayList<>();
    List<TicketConstraint> tickets = new ArrayList<>();
    ConstraintReader constraints =
        new ConstraintReader(document, new ConditionReader(document), known, bundleIds(resources));
    for (XmlElement list : configuration.children("constraints").toList()) {
      rejectDuplicates(list, CONSTRAINTS);
      for (XmlElement constraint : list.children()) {
        switch (constraint.name()) {
          case "rsc_location" -> locations.add(constraints.readLocation(constraint));
          case "rsc_colocation" -> colocations.add(constraints.readColocation(constraint));
          case "rsc_order" ->
              orders.add(builder.locate(constraints.readOrder(constraint), constraint));
          case "rsc_ticket" -> tickets.add(constraints.readTicket(constraint));
          default ->
              document.addUnknownWord(constraint, constraint.name(), "a constraint", CONSTRAINTS);
        }
      }
    }
    Configuration result =
        new Configuration(
            options,
            nodes,
            resources,
            locations,
            colocations,
            orders,
            tickets,
            resourceDefaults,
            operationDefaults,
            readFencingLevels(configuration),
            tags,
            AlertReader.read(document, configuration),
            null);
    ConfigurationSize.check(result.resources());
    builder.check(result);
    return result;
  }

  /** Reads the templates of a configuration, also those that no primitive uses. */
  static List<ResourceConfig> readTemplates(CibDocument document, XmlElement configuration) {
    CibDocument strict = document.strict();
    return new ResourceReader(strict, new ConfigurationBuilder<>(new MistakeReporter(strict)))
        .readTemplates(configuration);
  }

  /** Reports mistakes as warnings, because Pacemaker accepts them. */
  private static final class MistakeReporter
      implements ConfigurationBuilder.MistakeListener<XmlElement> {
    private final CibDocument document;

    MistakeReporter(CibDocument document) {
      this.document = document;
    }

    @Override
    public void add(@Nullable XmlElement position, String found, String expected) {
      document.addWarning(position == null ? document.root() : position, found, expected, null);
    }

    @Override
    public int line(XmlElement position) {
      return position.line();
    }
  }

  private List<SettingSet> readDefaults(
      XmlElement configuration, String section, OptionScope... scopes) throws InputException {
    List<SettingSet> found = new ArrayList<>();
    for (XmlElement element : configuration.children(section).toList()) {
      found.addAll(settingReader.readOptions(element, scopes));
    }
    return found;
  }

  private static void moveDefaults(
      List<SettingSet> options, Map<String, String> currentNames, List<SettingSet> defaults) {
    for (SettingSet set : options) {
      Map<String, String> moved = new LinkedHashMap<>();
      set.values()
          .forEach((name, value) -> {
            String current = currentNames.get(name);
            if (current != null) {
              moved.put(current, value);
            }
          });
      set.values().keySet().removeAll(currentNames.keySet());
      if (!moved.isEmpty()) {
        defaults.add(new SettingSet(set.id() + "-defaults", set.score(), set.condition(), moved));
      }
    }
  }

  private List<NodeConfig> readNodes(XmlElement configuration) throws InputException {
    List<NodeConfig> nodes = new ArrayList<>();
    for (XmlElement list : configuration.children("nodes").toList()) {
      rejectDuplicates(list, List.of("node"));
      for (XmlElement node : list.children("node").toList()) {
        String id = document.requiredAttribute(node, "id");
        Score score = document.score(node, "score");
        nodes.add(
            new NodeConfig(
                id,
                node.get("uname", id),
                nodeKind(node),
                settingReader.readParameters(node, OptionScope.NODE),
                settingReader.readSets(node, "utilization", SettingKind.OTHER),
                score == null ? Score.ZERO : score));
      }
    }
    return nodes;
  }

  private NodeKind nodeKind(XmlElement node) throws InputException {
    String type = node.get("type", "member");
    return switch (type.toLowerCase(Locale.ROOT)) {
      case "member", "normal" -> NodeKind.MEMBER;
      case "remote" -> NodeKind.REMOTE;
      default -> {
        document.addUnknownWord(
            node, type, "`member` or `remote` in `type`", List.of("member", "remote"));
        yield NodeKind.MEMBER;
      }
    };
  }

  private Map<String, List<String>> readTags(XmlElement configuration) throws InputException {
    Map<String, List<String>> tags = new LinkedHashMap<>();
    for (XmlElement tag : configuration.grandchildren("tags").filter(e -> e.is("tag")).toList()) {
      List<String> taggedIds =
          tags.computeIfAbsent(document.requiredAttribute(tag, "id"), id -> new ArrayList<>());
      for (XmlElement reference : tag.children("obj_ref").toList()) {
        taggedIds.add(document.requiredAttribute(reference, "id"));
      }
    }
    return tags;
  }

  /** Returns the names of all resources, templates and tags, which constraints can refer to. */
  private static Set<String> constraintTargets(XmlElement configuration) {
    Set<String> known = new LinkedHashSet<>();
    for (XmlElement section : configuration.children()) {
      if (section.is("resources")) {
        section
            .selfAndDescendants()
            .filter(e -> e.is("template") || isResource(e))
            .forEach(e -> known.add(e.id()));
        // The connection to a guest node is a resource with the name of that node.
        section
            .selfAndDescendants()
            .filter(e -> e.is("nvpair") && e.get("name", "").equals("remote-node"))
            .forEach(e -> known.add(e.get("value", "")));
      } else if (section.is("tags")) {
        section.children("tag").forEach(tag -> known.add(tag.id()));
      }
    }
    return known;
  }

  private static Set<String> bundleIds(List<ResourceConfig> resources) {
    return resources.stream()
        .filter(r -> r.kind() == ResourceKind.BUNDLE)
        .map(ResourceConfig::id)
        .collect(Collectors.toSet());
  }

  private static boolean isResource(XmlElement element) {
    return ResourceReader.ELEMENT_NAMES.contains(element.name());
  }

  private void rejectDuplicates(XmlElement section, List<String> currentNames)
      throws InputException {
    Set<String> seen = new HashSet<>();
    for (XmlElement element :
        section.selfAndDescendants().filter(e -> currentNames.contains(e.name())).toList()) {
      if (element.get("id") != null && !seen.add(element.id())) {
        document.addProblem(
            element, element.id(), "an id that no other <" + element.name() + "> has", null);
      }
    }
  }

  private List<FencingLevel> readFencingLevels(XmlElement configuration) throws InputException {
    List<FencingLevel> levels = new ArrayList<>();
    for (XmlElement level :
        configuration
            .grandchildren("fencing-topology")
            .filter(e -> e.is("fencing-level"))
            .toList()) {
      document.requiredAttribute(level, "index");
      long index = document.number(level, "index", 1);
      // The list may contain removed devices, because Pacemaker keeps such levels.
      List<String> devices =
          List.of(document.requiredAttribute(level, "devices").split("\\s*,\\s*"));
      if (index >= 1 && index <= MAX_FENCING_LEVEL) {
        levels.add(
            new FencingLevel(
                level.id(),
                level.get("target"),
                level.get("target-pattern"),
                level.get("target-attribute"),
                level.get("target-value"),
                (int) index,
                devices));
      }
    }
    return levels;
  }
}
