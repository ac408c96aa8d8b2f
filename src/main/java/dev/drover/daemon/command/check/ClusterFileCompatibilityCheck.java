package dev.drover.daemon.command.check;

import dev.drover.controller.state.ClusterStateSnapshot;
import dev.drover.daemon.core.ConfigurationTextReader;
import dev.drover.daemon.messaging.NodeProtocolVersions;
import dev.drover.format.InputException;
import dev.drover.format.InputException.InputProblem;
import dev.drover.format.OptionCatalogue;
import dev.drover.format.OptionDefinition.OptionScope;
import dev.drover.format.yaml.ClusterFileReader;
import dev.drover.format.yaml.IneffectiveParts;
import dev.drover.format.yaml.ProblemCollector;
import dev.drover.format.yaml.YamlNode;
import dev.drover.format.yaml.YamlNode.TextPosition;
import dev.drover.format.yaml.YamlTreeReader;
import dev.drover.model.ResourceKind;
import dev.drover.model.Score;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.MigrationPhase;
import dev.drover.model.config.ResourceConfig;
import dev.drover.model.config.SettingSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Rejects a cluster file that a member of an earlier release could not read, because that member
 * would keep the former configuration. All members can read the same settings in a CIB.
 */
public final class ClusterFileCompatibilityCheck {
  /** Members read all parts of a cluster file since this version of the protocol. */
  private static final int REQUIRED_PROTOCOL_VERSION = 1;

  /** Options that members read from a cluster file only since the following version. */
  private static final List<String> NEW_OPTIONS =
      List.of("priority-fencing-power-check", MigrationPhase.OPTION);

  private static final int NEW_OPTIONS_PROTOCOL_VERSION = 2;

  private static final int SCALAR_ALIAS_PROTOCOL_VERSION = 2;

  /** A part of a CIB that members of the first release disregard. */
  private static final Pattern CIB_TIME_ZONE =
      Pattern.compile("<date_spec\\b(?:[^>\"']|\"[^\"]*\"|'[^']*')*?\\szone\\s*=");

  private final Supplier<List<String>> members;
  private final NodeProtocolVersions protocolVersions;

  /**
   * Creates a check.
   *
   * @param members the names of all members, which must be able to read each file
   */
  public ClusterFileCompatibilityCheck(
      Supplier<List<String>> members, NodeProtocolVersions protocolVersions) {
    this.members = members;
    this.protocolVersions = protocolVersions;
  }

  /**
   * Checks a configuration file.
   *
   * @param text the text from which the configuration was read
   * @throws IllegalArgumentException if a member may not be able to read it
   */
  public void check(String name, String text, Configuration configuration) {
    rejectMemory(name, text);
    List<String> formerMembers = membersBefore(REQUIRED_PROTOCOL_VERSION);
    if (formerMembers.isEmpty()) {
      return;
    }
    if (ConfigurationTextReader.isCibName(name)) {
      if (CIB_TIME_ZONE.matcher(text).find()) {
        throw new IllegalArgumentException(
            "%s: found a date with a time zone, but %s runs an older release that reads every date as UTC, or has not reported its release yet"
                .formatted(name, String.join(", ", formerMembers)));
      }
      return;
    }
    List<String> ineffectiveParts = findIneffectiveParts(name, text);
    if (!ineffectiveParts.isEmpty()) {
      throw new IllegalArgumentException(
          "%s: found %s, but %s runs an older release that cannot read this, or has not reported its release yet%nhint: remove it, because it has no effect"
              .formatted(
                  name, String.join(", ", ineffectiveParts), String.join(", ", formerMembers)));
    }
    List<InputProblem> recentWords = findRecentWords(name, text);
    if (!recentWords.isEmpty()) {
      throw new IllegalArgumentException(
          "%s%n%s runs an older release, or has not reported its release yet"
              .formatted(
                  new InputException(recentWords).getMessage(), String.join(", ", formerMembers)));
    }
    Optional<String> newPart = findNewPart(configuration);
    if (newPart.isPresent()) {
      throw new IllegalArgumentException(
          "%s: %s, but %s runs an older release that cannot read this, or has not reported its release yet%nhint: convert the file with `drover config convert`, and apply the CIB"
              .formatted(name, newPart.get(), String.join(", ", formerMembers)));
    }
  }

  /**
   * Checks the options that a file adds to the present one. Those of the present file were checked
   * before, so they do not prevent changes while a member is down.
   *
   * @throws IllegalArgumentException if a member may not know such an option
   */
  public void checkAddedOptions(
      String name, Configuration configuration, String presentName, Configuration present) {
    List<String> formerMembers = membersBefore(NEW_OPTIONS_PROTOCOL_VERSION);
    for (String option : NEW_OPTIONS) {
      if (!formerMembers.isEmpty()
          && isClusterFileWith(option, name, configuration)
          && !isClusterFileWith(option, presentName, present)) {
        throw new IllegalArgumentException(
            "%s: found the option `%s`, but %s runs an older release that cannot read it, or has not reported its release yet%nhint: start or upgrade every member first"
                .formatted(name, option, String.join(", ", formerMembers)));
      }
    }
  }

  /**
   * Checks aliases of single values, unless the present file has one.
   *
   * @throws IllegalArgumentException if a member may not be able to read them
   */
  public void checkAddedAliases(String name, String text, ClusterStateSnapshot present) {
    List<String> formerMembers = membersBefore(SCALAR_ALIAS_PROTOCOL_VERSION);
    if (formerMembers.isEmpty()) {
      return;
    }
    Optional<TextPosition> alias = findScalarAlias(name, text);
    if (alias.isPresent()
        && findScalarAlias(present.configurationName(), present.configurationText()).isEmpty()) {
      throw new IllegalArgumentException(
          "%s:%d: found an alias of a single value, but %s runs an older release that cannot read it, or has not reported its release yet%nhint: repeat the value, or start or upgrade every member first"
              .formatted(name, alias.get().line(), String.join(", ", formerMembers)));
    }
  }

  /** Rejects the section that only simulations read, and that earlier releases do not know. */
  private static void rejectMemory(String name, String text) {
    try {
      if (!ConfigurationTextReader.isCibName(name)
          && text.contains("memory")
          && YamlTreeReader.parse(text, new ProblemCollector(name)) instanceof YamlNode.Mapping file
          && file.entries().containsKey("memory")) {
        throw new IllegalArgumentException(
            "%s: found `memory`, which only simulations read%nhint: remove it; a running cluster keeps its own memory"
                .formatted(name));
      }
    } catch (InputException invalid) {
      throw new IllegalArgumentException(invalid.getMessage(), invalid);
    }
  }

  private static Optional<TextPosition> findScalarAlias(String name, String text) {
    try {
      return ConfigurationTextReader.isCibName(name) || text.isBlank()
          ? Optional.empty()
          : YamlTreeReader.findScalarAlias(text, name);
    } catch (InputException invalid) {
      throw new IllegalArgumentException(invalid.getMessage(), invalid);
    }
  }

  private static boolean isClusterFileWith(
      String option, String name, Configuration configuration) {
    return !ConfigurationTextReader.isCibName(name)
        && configuration.options().stream().anyMatch(set -> set.values().containsKey(option));
  }

  private List<String> membersBefore(int version) {
    return members.get().stream()
        .filter(member -> !protocolVersions.isUnderstoodBy(member, version))
        .toList();
  }

  private static List<String> findIneffectiveParts(String name, String text) {
    try {
      return IneffectiveParts.find(text, name);
    } catch (InputException invalid) {
      throw new IllegalArgumentException(invalid.getMessage(), invalid);
    }
  }

  private static List<InputProblem> findRecentWords(String name, String text) {
    try {
      return ClusterFileReader.findRecentWords(text, name);
    } catch (InputException invalid) {
      throw new IllegalArgumentException(invalid.getMessage(), invalid);
    }
  }

  /** Describes a part of a cluster file that the first release does not know. */
  static Optional<String> findNewPart(Configuration configuration) {
    Stream<String> nodes =
        configuration.nodes().stream()
            .flatMap(
                node ->
                    Stream.concat(
                        node.score().equals(Score.ZERO)
                            ? Stream.empty()
                            : Stream.of(node.name() + " has a score"),
                        emptyValues(node.name(), node.attributes(), node.utilization())));
    Stream<String> resources =
        configuration.allResources().flatMap(ClusterFileCompatibilityCheck::newParts);
    Stream<String> alerts =
        configuration.alerts().stream().map(alert -> "there is the alert " + alert.id());
    return Stream.of(nodes, resources, alerts).flatMap(parts -> parts).findFirst();
  }

  private static Stream<String> newParts(ResourceConfig resource) {
    boolean hasCollectiveParameters =
        resource.kind().isCollective() && !resource.parameters().isEmpty();
    Stream<String> options =
        resource.meta().stream()
            .flatMap(set -> set.values().keySet().stream())
            .filter(
                option ->
                    option.equals("container")
                        || option.equals("remote-monitor-interval")
                        || (resource.kind() == ResourceKind.BUNDLE
                            && OptionCatalogue.load().find(option, OptionScope.CLONE).isPresent()))
            .map(option -> "%s has the option %s".formatted(resource.id(), option));
    Stream<String> operations =
        resource.operations().stream()
            .filter(operation -> "migrate".equals(operation.attributes().get("on-fail")))
            .map(operation -> "%s has `on-fail: migrate`".formatted(resource.id()));
    Stream<String> operationParameters =
        resource.operations().stream()
            .flatMap(operation -> emptyValues(resource.id(), operation.parameters()));
    return Stream.of(
            operations,
            operationParameters,
            hasCollectiveParameters
                ? Stream.of(resource.id() + " has parameters")
                : Stream.<String>empty(),
            options,
            emptyValues(resource.id(), resource.parameters(), resource.utilization()))
        .flatMap(parts -> parts);
  }

  @SafeVarargs
  private static Stream<String> emptyValues(String owner, List<SettingSet>... sets) {
    return Stream.of(sets)
        .flatMap(List::stream)
        .flatMap(set -> set.values().entrySet().stream())
        .filter(value -> value.getValue().isEmpty())
        .map(value -> "%s of %s is empty".formatted(value.getKey(), owner));
  }
}
