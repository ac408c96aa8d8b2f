package dev.drover.change;

import dev.drover.format.xml.AgentMetadata;
import dev.drover.format.xml.AgentMetadata.Flag;
import dev.drover.format.xml.AgentMetadataReader;
import dev.drover.format.xml.InvalidMetadataException;
import dev.drover.model.AgentId;
import dev.drover.model.DurationParser;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.ResourceConfig;
import dev.drover.model.fact.AdvisedTimeout;
import dev.drover.model.fact.FindingText;
import dev.drover.model.fact.MissingAgent;
import dev.drover.model.fact.SiteNodeTimeout;
import dev.drover.model.fact.Voters;
import dev.drover.model.fact.WithoutReach;
import dev.drover.transport.peer.PeerRole;
import dev.drover.transport.peer.SiteConfiguration;
import dev.drover.transport.peer.SiteConfiguration.Member;
import dev.drover.verification.Observations;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Turns what is known of the agents of a configuration into facts for the checks. */
public final class ObservationCollector {
  private static final Set<String> STANDARDS_WITH_METADATA = Set.of("ocf", "stonith");

  private final Configuration configuration;
  private final Map<String, List<String>> resourcesByAgent = new TreeMap<>();
  private final Map<String, Set<AgentMetadata>> metadata = new HashMap<>();
  private final Set<List<String>> parsedTexts = new HashSet<>();
  private final Set<String> missingAgents = new HashSet<>();
  private final List<Object> facts = new ArrayList<>();
  private final List<String> unchecked = new ArrayList<>();

  public ObservationCollector(Configuration configuration) {
    this.configuration = configuration;
    for (ResourceConfig resource : configuration.allResources().toList()) {
      AgentId agent = resource.agent();
      if (agent != null && !agent.isRemoteConnection()) {
        resourcesByAgent
            .computeIfAbsent(agent.toString(), name -> new ArrayList<>())
            .add(resource.id());
      }
    }
  }

  /** Returns the names of the agents that the configuration uses. */
  public SortedSet<String> agents() {
    return new TreeSet<>(resourcesByAgent.keySet());
  }

  /** Returns those agents whose standard has metadata. */
  public SortedSet<String> agentsWithMetadata() {
    SortedSet<String> agents = agents();
    agents.removeIf(agent -> !STANDARDS_WITH_METADATA.contains(AgentId.parse(agent).standard()));
    return agents;
  }

  /**
   * Returns the agents of the resources that are new, or have another agent or other parameters.
   */
  public static Set<String> changedAgents(Configuration before, Configuration after) {
    Function<ResourceConfig, List<?>> call =
        each -> Arrays.asList(each.id(), each.agent(), each.parameters());
    Set<List<?>> known = before.allResources().map(call).collect(Collectors.toSet());
    return after
        .allResources()
        .filter(each -> each.agent() != null && !known.contains(call.apply(each)))
        .map(each -> String.valueOf(each.agent()))
        .collect(Collectors.toSet());
  }

  /** Returns the resources that use an agent. */
  public List<String> resourcesOf(String agent) {
    return resourcesByAgent.getOrDefault(agent, List.of());
  }

  /** Adds what an agent has printed as its metadata. Each node may have another version. */
  public void addMetadata(String agent, String text) {
    try {
      if (parsedTexts.add(List.of(agent, text))) {
        addMetadata(agent, AgentMetadataReader.read(agent, text));
      }
    } catch (InvalidMetadataException invalid) {
      // The agent is listed as not checked.
    }
  }

  public void addMetadata(String agent, AgentMetadata version) {
    metadata.computeIfAbsent(agent, name -> new LinkedHashSet<>()).add(version);
  }

  /**
   * Adds that an agent is not installed.
   *
   * @param node the node's name; empty for this machine
   * @param similar an installed agent with a similar name; may be empty
   */
  public void addMissing(String agent, String node, String similar) {
    missingAgents.add(agent);
    // A masked unit is missing, but still listed.
    String other = similar.equals(agent) ? "" : similar;
    resourcesOf(agent).forEach(resource -> facts.add(new MissingAgent(resource, node, other)));
  }

  /** Adds which machines vote. */
  public void addSite(SiteConfiguration site) {
    facts.add(votersOf(site));
    if (!site.timeouts().machine().isZero()) {
      facts.add(new SiteNodeTimeout(site.timeouts().machine().toMillis()));
    }
    if (site.role() == PeerRole.MEMBER && site.networkCheckAddresses().isEmpty()) {
      facts.add(new WithoutReach(site.node()));
    }
  }

  /** Returns the machines that vote according to a site file. */
  public static Voters votersOf(SiteConfiguration site) {
    return new Voters(
        site.members().stream().filter(member -> !member.isWitness()).map(Member::name).toList(),
        site.members().stream().filter(Member::isWitness).map(Member::name).toList(),
        false);
  }

  public void addFact(Object fact) {
    facts.add(fact);
  }

  /** Adds something that could not be checked, with the reason. */
  public void addUnchecked(String line) {
    unchecked.add(line);
  }

  /**
   * Returns all that was added.
   *
   * @param whyNoMetadata ends the line about agents without metadata
   */
  public Observations collect(String whyNoMetadata) {
    List<Object> all = new ArrayList<>(facts);
    configuration.resources().forEach(resource -> compareWithMetadata(resource, Set.of(), all));
    List<String> lines = new ArrayList<>(unchecked);
    Set<String> unknown = agentsWithMetadata();
    unknown.removeAll(metadata.keySet());
    unknown.removeAll(missingAgents);
    if (!unknown.isEmpty()) {
      lines.add(
          0,
          "the parameters and timeouts of %s: %s"
              .formatted(FindingText.names(unknown), whyNoMetadata));
    }
    return new Observations(all, lines, this::isPrivate);
  }

  private void compareWithMetadata(
      ResourceConfig resource, Set<String> inherited, List<Object> all) {
    Set<AgentMetadata> versions = metadata.getOrDefault(String.valueOf(resource.agent()), Set.of());
    all.addAll(ParameterProblemFinder.find(resource, inherited, versions));
    all.addAll(ParameterProblemFinder.findInvalidValues(resource, versions));
    advisedTimeouts(versions)
        .forEach((task, millis) -> all.add(new AdvisedTimeout(resource.id(), task, millis)));
    Set<String> parameters = new HashSet<>(inherited);
    resource.parameters().forEach(set -> parameters.addAll(set.values().keySet()));
    resource.members().forEach(member -> compareWithMetadata(member, parameters, all));
  }

  private static Map<String, Long> advisedTimeouts(Set<AgentMetadata> versions) {
    Map<String, Long> shortest = new TreeMap<>();
    for (var action : versions.stream().flatMap(each -> each.actions().stream()).toList()) {
      long millis = DurationParser.parseMillisOrZero(action.get("timeout"));
      shortest.merge(action.name(), millis, Math::min);
    }
    shortest.values().removeIf(millis -> millis <= 0);
    return shortest;
  }

  private boolean isPrivate(AgentId agent, String parameter) {
    return metadata.getOrDefault(agent.toString(), Set.of()).stream()
        .anyMatch(version -> version.parameterNames(Flag.PRIVATE, true).contains(parameter));
  }
}
