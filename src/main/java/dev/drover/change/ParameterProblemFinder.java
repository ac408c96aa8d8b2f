package dev.drover.change;

import dev.drover.devices.FencingDeviceReader;
import dev.drover.fencing.agent.FenceAgentMetadata;
import dev.drover.format.SpellingSuggestion;
import dev.drover.format.xml.AgentMetadata;
import dev.drover.format.xml.AgentMetadata.Parameter;
import dev.drover.model.AgentId;
import dev.drover.model.config.ResourceConfig;
import dev.drover.model.config.Secrets;
import dev.drover.model.fact.AgentTrait;
import dev.drover.model.fact.InvalidParameter;
import dev.drover.model.fact.ParameterMistake;
import dev.drover.model.fact.ValueParser;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Compares the parameters of a resource with the metadata of its agent. */
final class ParameterProblemFinder {
  /** Parameters that every OCF agent accepts, although most do not declare them. */
  private static final Set<String> COMMON_PARAMETERS =
      Set.of("OCF_CHECK_LEVEL", "trace_ra", "trace_file", "trace_dir");

  private ParameterProblemFinder() {}

  /**
   * Returns the problems that a resource has on every node whose metadata are known.
   *
   * @param inherited the parameters of groups and clones that contain the resource
   * @param metadata the different metadata of its agent; nodes may have different versions
   */
  static List<ParameterMistake> find(
      ResourceConfig resource, Set<String> inherited, Collection<AgentMetadata> metadata) {
    return metadata.stream()
        .map(each -> find(resource, inherited, each))
        .reduce((one, other) -> one.stream().filter(other::contains).toList())
        .orElse(List.of());
  }

  private static List<ParameterMistake> find(
      ResourceConfig resource, Set<String> inherited, AgentMetadata metadata) {
    AgentId agent = Objects.requireNonNull(resource.agent());
    List<String> known = metadata.parameters().stream().map(Parameter::name).toList();
    Set<String> parameters = new TreeSet<>();
    for (String name : agentParameters(resource, agent)) {
      // Fence agents read a dash in a name as an underscore.
      String declared = name.replace('-', '_');
      parameters.add(agent.isFenceDevice() && known.contains(declared) ? declared : name);
    }
    List<ParameterMistake> problems = new ArrayList<>();
    List<String> suggestions = new ArrayList<>();

    Set<String> common =
        agent.isFenceDevice() ? FenceAgentMetadata.CLUSTER_PARAMETERS : COMMON_PARAMETERS;
    for (String parameter : parameters) {
      if (!known.contains(parameter) && !common.contains(parameter)) {
        Optional<String> closest = SpellingSuggestion.closest(parameter, known);
        closest.ifPresent(suggestions::add);
        String hint = closest.map(SpellingSuggestion::didYouMean).orElse("");
        problems.add(new ParameterMistake(resource.id(), parameter, false, hint));
      }
    }
    for (Parameter parameter : metadata.parameters()) {
      boolean isSet =
          parameters.contains(parameter.name())
              || inherited.contains(parameter.name())
              || (parameter.replacedName() != null
                  && parameters.contains(parameter.replacedName()));
      boolean isSetByCluster =
          agent.isFenceDevice() && FenceAgentMetadata.CLUSTER_PARAMETERS.contains(parameter.name());
      if (parameter.mustBeSet()
          && !isSet
          && !isSetByCluster
          && !suggestions.contains(parameter.name())) {
        problems.add(new ParameterMistake(resource.id(), parameter.name(), true, ""));
      }
    }
    return problems;
  }

  /** Returns the parameters whose values no version of the agent allows. */
  static List<InvalidParameter> findInvalidValues(
      ResourceConfig resource, Collection<AgentMetadata> metadata) {
    return metadata.stream()
        .map(each -> findInvalidValues(resource, each))
        .reduce((one, other) -> one.stream().filter(other::contains).toList())
        .orElse(List.of());
  }

  private static List<InvalidParameter> findInvalidValues(
      ResourceConfig resource, AgentMetadata metadata) {
    AgentId agent = Objects.requireNonNull(resource.agent());
    List<InvalidParameter> invalid = new ArrayList<>();
    for (Parameter parameter : metadata.parameters()) {
      if (agent.isFenceDevice()
          && FenceAgentMetadata.CLUSTER_PARAMETERS.contains(parameter.name())) {
        continue;
      }
      resource.parameters().stream()
          .map(set -> set.values().getOrDefault(parameter.name(), "").strip())
          .filter(value -> !value.isEmpty() && !Secrets.isSecretName(parameter.name()))
          .flatMap(value -> findUnmetExpectation(parameter, value, agent).stream())
          .forEach(expected ->
              invalid.add(new InvalidParameter(resource.id(), parameter.name(), expected)));
    }
    return invalid;
  }

  /** Many OCF agents accept `5s` for an integer. */
  private static Optional<String> findUnmetExpectation(
      Parameter parameter, String value, AgentId agent) {
    boolean isExact = AgentTrait.ENFORCES_TYPES.appliesTo(agent);
    boolean enforcesTypes = isExact || agent.isFenceDevice();
    if (!parameter.values().isEmpty()
        && parameter.values().stream()
            .noneMatch(isExact ? value::equals : value::equalsIgnoreCase)) {
      return Optional.of("one of " + String.join(", ", parameter.values()));
    }
    if (enforcesTypes
        && parameter.type().matches("integer|second")
        && !value.matches("[-+]?\\d+")) {
      return Optional.of("a whole number without a unit");
    }
    if (enforcesTypes
        && parameter.type().equals("boolean")
        && ValueParser.parseBoolean(value).isEmpty()) {
      return Optional.of("true or false");
    }
    return Optional.empty();
  }

  /** Returns the names of all parameters that the agent gets. */
  private static Set<String> agentParameters(ResourceConfig resource, AgentId agent) {
    Map<String, String> values = new LinkedHashMap<>();
    resource.parameters().forEach(set -> values.putAll(set.values()));
    return agent.isFenceDevice()
        ? FencingDeviceReader.read(resource.id(), agent.type(), values)
            .device()
            .parameters()
            .keySet()
        : values.keySet();
  }
}
