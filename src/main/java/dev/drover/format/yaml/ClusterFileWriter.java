package dev.drover.format.yaml;

import dev.drover.format.OptionDefinition.OptionScope;
import dev.drover.format.configuration.ConfigurationWithTemplates;
import dev.drover.format.yaml.YamlNode.TextPosition;
import dev.drover.model.NodeKind;
import dev.drover.model.Score;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.Configuration.FencingLevel;
import dev.drover.model.config.FileDefaults;
import dev.drover.model.config.NodeConfig;
import dev.drover.model.config.ResourceConfig;
import dev.drover.model.config.SettingSet;
import dev.drover.model.config.StatedDefaults;
import dev.drover.model.config.StatedWitnesses;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Writes a configuration as a cluster file, which {@link ClusterFileReader} reads back. */
public final class ClusterFileWriter {
  private static final Set<String> ONE_LINE_PER_ITEM = Set.of("constraints", "fencing");

  private final Configuration configuration;
  private final KnownNames names;
  private final List<ResourceConfig> templates;
  private final Omissions omissions;
  private final SettingWriter settingWriter;

  private ClusterFileWriter(ConfigurationWithTemplates content, Omissions omissions) {
    this.configuration = content.configuration();
    this.templates = content.templates();
    this.omissions = omissions;
    this.settingWriter = new SettingWriter(omissions);
    this.names = KnownNames.of(configuration, new ProblemCollector(""));
    templates.forEach(template -> names.addTemplateOrTag(template.id(), TextPosition.START));
  }

  /**
   * Returns a short cluster file that leads to the same decisions. It contains no comments or
   * templates without resources, and no defaults other than those in which a CIB differs.
   *
   * <p>A CIB may contain settings that no cluster file can, most of them without effect. Comments
   * at the top name those that were omitted.
   */
  public static String write(Configuration configuration) {
    return write(new ConfigurationWithTemplates(configuration, List.of()), List.of());
  }

  /** Returns the settings of a configuration, which then get the defaults of a cluster file. */
  public static String writeSettings(Configuration configuration) {
    return write(configuration.withFileDefaults(FileDefaults.ALWAYS));
  }

  /**
   * Returns a cluster file with all templates.
   *
   * @param omitted further parts that the comments at the top name
   */
  public static String write(ConfigurationWithTemplates content, List<String> omitted) {
    Omissions omissions = new Omissions(false);
    omitted.forEach(omissions::add);
    Configuration stated = StatedDefaults.forClusterFile(content.configuration());
    return new ClusterFileWriter(
            new ConfigurationWithTemplates(stated, content.templates()), omissions)
        .write();
  }

  /** Returns the parts that the comments at the top of the cluster file name. */
  public static List<String> findOmissions(
      ConfigurationWithTemplates content, List<String> omitted) {
    Omissions omissions = new Omissions(false);
    omitted.forEach(omissions::add);
    new ClusterFileWriter(content, omissions).write();
    return List.copyOf(omissions.descriptions());
  }

  /** Returns the text of a {@link ClusterFileView}. */
  static String writeWithInvalidParts(ConfigurationWithTemplates content) {
    return new ClusterFileWriter(content, new Omissions(true)).write();
  }

  private String write() {
    List<SettingSet> options =
        new ArrayList<>(
            SettingWriter.simplify(
                SettingSet.without(configuration.options(), StatedWitnesses.OPTION::equals)));
    String clusterName = removeClusterName(options);
    ResourceWriter resourceWriter =
        new ResourceWriter(configuration.resources(), templates, omissions);
    Map<String, @Nullable YamlNode> sections = new LinkedHashMap<>();
    sections.put("cluster", clusterName == null ? null : YamlNodes.text(clusterName));
    sections.put("options", settingWriter.options(options, "the cluster", OptionScope.CLUSTER));
    sections.put("defaults", defaults());
    sections.put("nodes", nodes());
    StatedWitnesses.of(configuration)
        .ifPresent(witnesses -> sections.put(StatedWitnesses.KEY, YamlNodes.texts(witnesses)));
    sections.put("templates", nullIfEmpty(resourceWriter.writeTemplates()));
    sections.put("resources", nullIfEmpty(resourceWriter.writeResources()));
    sections.put(
        "constraints", nullIfEmpty(new ConstraintWriter(names, omissions).write(configuration)));
    sections.put("fencing", nullIfEmpty(fencingLevels()));
    sections.put("tags", tags());
    sections.put(
        "alerts", nullIfEmpty(new AlertWriter(settingWriter).write(configuration.alerts())));
    YamlRenderer renderer = new YamlRenderer(YamlSource.NONE);
    StringJoiner text = new StringJoiner("\n", comments(), "");
    sections.forEach((key, value) -> {
      if (value != null) {
        text.add(renderer.section(key, value, !ONE_LINE_PER_ITEM.contains(key)));
      }
    });
    return text.toString();
  }

  private String comments() {
    if (omissions.descriptions().isEmpty()) {
      return "";
    }
    return omissions.descriptions().stream()
        .map(omission -> "#   " + omission.replaceAll("\\R", " ") + "\n")
        .collect(Collectors.joining("", "# Not in this file:\n", "\n"));
  }

  private static @Nullable YamlNode nullIfEmpty(List<YamlNode> items) {
    return items.isEmpty() ? null : YamlNodes.list(items);
  }

  /** Removes the cluster's name from the first set, if that always applies. */
  private static @Nullable String removeClusterName(List<SettingSet> options) {
    if (options.isEmpty() || options.get(0).condition() != null) {
      return null;
    }
    SettingSet first = options.get(0);
    Map<String, String> others = new LinkedHashMap<>(first.values());
    String name = others.remove(Configuration.CLUSTER_NAME);
    options.set(0, new SettingSet(first.id(), first.score(), null, others));
    return name == null || name.isEmpty() ? null : name;
  }

  private @Nullable YamlNode defaults() {
    MapBuilder map =
        new MapBuilder()
            .put(
                "resource",
                settingWriter.defaults(
                    configuration.resourceDefaults(), "all resources", OptionScope.RESOURCE))
            .put(
                "operation",
                settingWriter.defaults(
                    configuration.operationDefaults(), "all operations", OptionScope.OPERATION));
    return map.buildUnlessEmpty();
  }

  private YamlNode nodes() {
    MapBuilder map = new MapBuilder();
    boolean hasSettings = false;
    for (NodeConfig node : configuration.nodes()) {
      MapBuilder settings =
          new MapBuilder()
              .put("id", node.id().equals(node.name()) ? null : node.id())
              .put("kind", node.kind() == NodeKind.REMOTE ? "remote" : null)
              .put(
                  "attributes",
                  settingWriter.values(node.attributes(), node.name(), OptionScope.NODE))
              .put("utilization", settingWriter.values(node.utilization(), node.name()))
              .put("score", node.score().equals(Score.ZERO) ? null : node.score().toString());
      hasSettings |= !settings.isEmpty();
      map.put(node.name(), settings.isEmpty() ? YamlNodes.text("") : settings.build());
    }
    return hasSettings
        ? map.build()
        : YamlNodes.texts(configuration.nodes().stream().map(NodeConfig::name).toList());
  }

  private List<YamlNode> fencingLevels() {
    List<YamlNode> levels = new ArrayList<>();
    for (FencingLevel level : configuration.fencingLevels()) {
      List<String> unknown =
          level.devices().stream().filter(device -> !names.hasFenceDevice(device)).toList();
      boolean isChecked = !omissions.keepsInvalidParts();
      if (isChecked && level.target() != null && !names.hasNode(level.target())) {
        omissions.add("a fencing level: there is no node " + level.target());
      } else if (isChecked && !unknown.isEmpty()) {
        omissions.add("a fencing level: there is no fencing device " + unknown.get(0));
      } else {
        levels.add(
            new MapBuilder()
                .put("node", level.target())
                .put("pattern", level.targetPattern())
                .put("attribute", level.targetAttribute())
                .put("value", level.targetValue())
                .put("level", Integer.toString(level.index()))
                .put("devices", YamlNodes.texts(level.devices()))
                .build());
      }
    }
    return levels;
  }

  private @Nullable YamlNode tags() {
    MapBuilder map = new MapBuilder();
    configuration
        .tags()
        .forEach((tag, tagged) ->
            map.put(
                tag, YamlNodes.texts(tagged.stream().filter(id -> isWritten(tag, id)).toList())));
    return map.buildUnlessEmpty();
  }

  private boolean isWritten(String tag, String id) {
    if (omissions.keepsInvalidParts() || names.hasResourceOrNode(id)) {
      return true;
    }
    omissions.add("%s in the tag %s: it is no resource or node".formatted(id, tag));
    return false;
  }
}
