package dev.drover.setup.pacemaker;

import dev.drover.format.InputException;
import dev.drover.format.InputException.InputProblem;
import dev.drover.format.InputFile;
import dev.drover.format.OptionCatalogue;
import dev.drover.format.OptionDefinition.OptionScope;
import dev.drover.format.Prose;
import dev.drover.format.UnicodeText;
import dev.drover.format.cib.CibReader;
import dev.drover.format.configuration.ConfigurationWithTemplates;
import dev.drover.format.foreign.ForeignFormat;
import dev.drover.format.yaml.ClusterFileWriter;
import dev.drover.model.ResourceKind;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.ConfigurationSettings;
import dev.drover.model.config.ConfigurationSettings.Section;
import dev.drover.model.config.FileDefaults;
import dev.drover.model.config.MigrationPhase;
import dev.drover.model.config.SettingSet;
import dev.drover.model.fact.ValueParser;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.FailureTimes;
import dev.drover.model.status.NodeState;
import dev.drover.model.status.PromotionScoreAttribute;
import dev.drover.state.ConfigurationOverride;
import dev.drover.state.ConfigurationOverride.Kind;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Splits a CIB into what operators have configured, which becomes the cluster file, and what agents
 * and commands have stored. Those values become overrides, so that agents can change and delete
 * them.
 *
 * @param omissions the parts that the conversion leaves out
 */
public record PacemakerExport(
    ClusterState state, ConfigurationWithTemplates content, List<String> omissions) {
  /** How much of a file tells its format. */
  private static final int FORMAT_BYTES = 64 << 10;

  public static final String MAINTENANCE_MODE = "maintenance-mode";

  /** Properties that describe Pacemaker itself, or the migration. */
  private static final Set<String> DROPPED_OPTIONS =
      Set.of(MAINTENANCE_MODE, MigrationPhase.OPTION, "last-lrm-refresh", "have-watchdog");

  /** Transient attributes that are requests to one cluster manager, or describe it. */
  private static final Set<String> DROPPED_ATTRIBUTES =
      Set.of("shutdown", "terminate", "probe_complete", "#feature-set");

  /** The classes of agents that only Pacemaker runs. */
  private static final Set<String> UNSUPPORTED_STANDARDS = Set.of("heartbeat", "nagios", "upstart");

  /** Reads the output of {@code cibadmin --query}. */
  public static PacemakerExport read(Path file, Consumer<String> onWarning)
      throws IOException, InputException {
    try (InputFile input = InputFile.open(file)) {
      if (!input.isXml()) {
        byte[] beginning = input.content().readNBytes(FORMAT_BYTES);
        ForeignFormat.reject(UnicodeText.decodeLeniently(beginning), input.name(), "a CIB");
        throw new InputException(
            input.name(),
            new Prose("a file that is no XML"),
            "a CIB",
            "run `cibadmin --query >cib.xml` on a node of the cluster");
      }
      List<String> omissions = new ArrayList<>();
      List<InputProblem> warnings = new ArrayList<>();
      CibReader.Conversion conversion =
          CibReader.readForConversion(input.content(), input.name(), warnings::add, omissions::add);
      omissions.remove(CibReader.OMITTED_STATUS);
      PacemakerExport export =
          new PacemakerExport(conversion.state(), conversion.content(), omissions);
      // The reader does not know the properties of agents, which are carried over.
      export
          .overrides()
          .forEach(override ->
              warnings.removeIf(warning -> override.name().contentEquals(warning.found())));
      warnings.stream().map(InputProblem::toString).distinct().forEach(onWarning);
      export.requireKnownStandards(input.name());
      return export;
    }
  }

  private void requireKnownStandards(String file) throws InputException {
    List<String> found =
        state
            .configuration()
            .allResources()
            .filter(each ->
                each.agent() != null && UNSUPPORTED_STANDARDS.contains(each.agent().standard()))
            .map(each -> "`%s` (%s)".formatted(each.id(), each.agent()))
            .toList();
    if (!found.isEmpty()) {
      throw new InputException(
          file,
          new Prose("the agent of " + String.join(", ", found)),
          "an agent of a class that Drover runs",
          "use an OCF agent or a systemd unit under Pacemaker, and export the CIB again");
    }
  }

  public boolean isInMaintenance() {
    return ValueParser.isTrue(
        SettingSet.combine(state.configuration().options())
            .getOrDefault(MAINTENANCE_MODE, "false"));
  }

  /** Returns the cluster file, which begins the migration when it is applied. */
  public String clusterFile() {
    return ClusterFileWriter.write(configuration(), omissions);
  }

  /** Returns all that the cluster file lacks and no other step carries over. */
  public List<String> allOmissions() {
    return ClusterFileWriter.findOmissions(configuration(), omissions);
  }

  private ConfigurationWithTemplates configuration() {
    return new ConfigurationWithTemplates(
        ConfigurationSettings.replaceSets(content.configuration(), this::forFile)
            .withFileDefaults(FileDefaults.ALWAYS),
        content.templates());
  }

  private List<SettingSet> forFile(Section section, String owner, List<SettingSet> sets) {
    if (section == Section.NODE_ATTRIBUTES) {
      return SettingSet.without(sets, name -> isOverride(Kind.NODE_ATTRIBUTE, name));
    } else if (section != Section.CLUSTER_OPTIONS) {
      return sets;
    }
    Predicate<String> isLeftOut =
        name -> DROPPED_OPTIONS.contains(name) || isOverride(Kind.CLUSTER_OPTION, name);
    List<SettingSet> kept = new ArrayList<>(SettingSet.without(sets, isLeftOut));
    Map<String, String> phase = Map.of(MigrationPhase.OPTION, MigrationPhase.STARTED.text());
    kept.add(SettingSet.unconditional("migration", phase));
    return kept;
  }

  /** Returns whether a setting belongs to an agent, or is the mode of a node. */
  public boolean isOverride(Kind kind, String name) {
    return switch (kind) {
      case CLUSTER_OPTION ->
          !DROPPED_OPTIONS.contains(name)
              && !name.equals(Configuration.CLUSTER_NAME)
              && !OptionCatalogue.isCustom(name)
              && OptionCatalogue.load().find(name, OptionScope.CLUSTER).isEmpty();
      case NODE_ATTRIBUTE ->
          !isConditional(name)
              && (PromotionScoreAttribute.matches(name)
                  || name.equals("standby")
                  || name.equals("maintenance")
                  || isNamedAfterPrimitive(name));
      case RESOURCE_OPTION, LOCATION -> false;
    };
  }

  private boolean isNamedAfterPrimitive(String attribute) {
    return state
        .configuration()
        .allResources()
        .filter(resource -> resource.kind() == ResourceKind.PRIMITIVE)
        .anyMatch(resource ->
            attribute.startsWith(resource.id() + "-") || attribute.startsWith(resource.id() + "_"));
  }

  private boolean isConditional(String attribute) {
    return state.configuration().nodes().stream()
        .flatMap(node -> node.attributes().stream())
        .anyMatch(set -> set.condition() != null && set.values().containsKey(attribute));
  }

  /**
   * Returns the agents' properties, permanent promotion scores and attributes, and the nodes'
   * modes.
   */
  public List<ConfigurationOverride> overrides() {
    Stream<ConfigurationOverride> attributes =
        state.configuration().nodes().stream()
            .flatMap(node -> overrides(Kind.NODE_ATTRIBUTE, node.name(), node.attributes()));
    return Stream.concat(
            overrides(Kind.CLUSTER_OPTION, "", state.configuration().options()), attributes)
        .toList();
  }

  private Stream<ConfigurationOverride> overrides(Kind kind, String target, List<SettingSet> sets) {
    return new TreeMap<>(SettingSet.combine(sets))
        .entrySet().stream()
            .filter(each -> isOverride(kind, each.getKey()))
            .map(each -> new ConfigurationOverride(kind, target, each.getKey(), each.getValue()));
  }

  /**
   * Returns the transient attributes that the other cluster manager needs, for each node that is
   * online.
   */
  public static Map<String, Map<String, String>> transientAttributes(ClusterState state) {
    Map<String, Map<String, String>> byNode = new TreeMap<>();
    for (NodeState node : state.status().nodes()) {
      Map<String, String> attributes = new TreeMap<>(node.attributes());
      attributes
          .keySet()
          .removeIf(
              name -> DROPPED_ATTRIBUTES.contains(name) || name.startsWith(FailureTimes.PREFIX));
      // The status does not say whether a remote node is connected.
      if (node.belongsToCluster() || (node.remote() && !attributes.isEmpty())) {
        byNode.put(node.name(), attributes);
      }
    }
    return byNode;
  }
}
