package dev.drover.daemon.command.check;

import dev.drover.daemon.command.check.ParameterProblemFinder.ParameterProblem;
import dev.drover.format.InputException;
import dev.drover.format.InputException.InputProblem;
import dev.drover.format.xml.AgentMetadata;
import dev.drover.format.yaml.ClusterFilePositionFinder;
import dev.drover.format.yaml.YamlNode.TextPosition;
import dev.drover.model.AgentId;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.ResourceConfig;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Checks the parameters of resources whose agent or parameters have changed. */
public final class ChangedResources {
  /** The standards whose agents have metadata. */
  private static final Set<String> STANDARDS = Set.of("ocf", "stonith");

  private final List<ChangedResource> resources;

  private ChangedResources(List<ChangedResource> resources) {
    this.resources = resources;
  }

  /**
   * A new or changed resource.
   *
   * @param inherited the parameters of groups and clones that contain it
   */
  private record ChangedResource(ResourceConfig config, AgentId agent, Set<String> inherited) {}

  /** Returns no resources. */
  public static ChangedResources none() {
    return new ChangedResources(List.of());
  }

  /** Finds the resources that are new or changed in a configuration. */
  public static ChangedResources find(Configuration before, Configuration after) {
    Map<String, ResourceConfig> known = new HashMap<>();
    for (ChangedResource each : resources(before)) {
      known.put(each.config().id(), each.config());
    }
    return new ChangedResources(
        resources(after).stream()
            .filter(
                each -> {
                  ResourceConfig former = known.get(each.config().id());
                  return former == null
                      || !each.agent().equals(former.agent())
                      || !each.config().parameters().equals(former.parameters());
                })
            .toList());
  }

  private static List<ChangedResource> resources(Configuration configuration) {
    List<ChangedResource> resources = new ArrayList<>();
    configuration.resources().forEach(resource -> addPrimitives(resource, Set.of(), resources));
    return resources;
  }

  private static void addPrimitives(
      ResourceConfig resource, Set<String> inherited, List<ChangedResource> resources) {
    AgentId agent = resource.agent();
    if (agent != null && STANDARDS.contains(agent.standard())) {
      resources.add(new ChangedResource(resource, agent, inherited));
    }
    Set<String> parameters = new HashSet<>(inherited);
    resource.parameters().forEach(set -> parameters.addAll(set.values().keySet()));
    resource.members().forEach(member -> addPrimitives(member, parameters, resources));
  }

  /** Returns the names of the agents that these resources use. */
  public SortedSet<String> agents() {
    return resources.stream()
        .map(resource -> resource.agent().toString())
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /**
   * Finds unknown and missing parameters.
   *
   * @param metadata the different metadata of each agent by its name; agents without any are not
   *     checked
   */
  public List<ParameterProblem> findProblems(Map<String, Set<AgentMetadata>> metadata) {
    return resources.stream()
        .flatMap(
            resource ->
                ParameterProblemFinder.find(
                    resource.config(),
                    resource.inherited(),
                    metadata.getOrDefault(resource.agent().toString(), Set.of()))
                    .stream())
        .toList();
  }

  /**
   * Describes problems as those of a file.
   *
   * @param text the content of the file, for positions; empty if the user has not seen it
   */
  public static String describe(String file, String text, List<ParameterProblem> problems) {
    Optional<ClusterFilePositionFinder> positions = readPositions(file, text);
    return problems.stream()
        .map(
            problem -> {
              TextPosition position =
                  positions
                      .flatMap(
                          finder -> finder.findParameter(problem.resource(), problem.parameter()))
                      .orElseGet(() -> new TextPosition(0, 0));
              return new InputProblem(
                      file,
                      position.line(),
                      position.column(),
                      problem.found(),
                      problem.expected(),
                      problem.suggestion())
                  .toString();
            })
        .collect(Collectors.joining("\n"));
  }

  private static Optional<ClusterFilePositionFinder> readPositions(String file, String text) {
    try {
      return Optional.of(new ClusterFilePositionFinder(text, file));
    } catch (InputException noClusterFile) {
      return Optional.empty();
    }
  }
}
