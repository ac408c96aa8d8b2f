package dev.drover.simulator.cluster;

import dev.drover.model.AgentId;
import dev.drover.model.Role;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.NodeConfig;
import dev.drover.model.config.ResourceConfig;
import dev.drover.model.config.SettingSet;
import dev.drover.model.status.IneligibilityAttribute;
import dev.drover.model.status.NodeState;
import dev.drover.model.task.Task;
import dev.drover.model.task.TaskName;
import dev.drover.simulator.scenario.ConfigurationChange.NodeAttributes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Simulates what sets the shipped PostgreSQL agent apart from others. It ends a start or demotion
 * that makes no progress. Its primary marks each node that may lack a commit, unless the file says
 * that replication is asynchronous.
 */
public final class SimulatedPostgresqlAgent {
  public static final String STALL_TIMEOUT = "rejoin_stall_timeout";

  private static final AgentId AGENT = AgentId.parse("ocf:drover:pgsql-rejoin");
  private static final String MODE = "replication";
  private static final long DEFAULT_STALL_SECONDS = 120;
  private static final Duration GIVING_UP = Duration.ofSeconds(30);
  private static final Duration CATCHING_UP = Duration.ofSeconds(5);

  /** A primary that can write the marks, and the standbys that stream from it. */
  private record Replication(String primary, List<String> standbys) {}

  private record Standby(String primitive, String node) {}

  private final SimulatedWorld world;
  private final Map<String, Replication> replications = new HashMap<>();
  private final Map<Standby, SimulatedTimer.Task> returns = new HashMap<>();

  /** The standbys that are marked only because their primary was unmanaged, with that primary. */
  private final Map<Standby, String> unattended = new LinkedHashMap<>();

  private Configuration searched = Configuration.EMPTY;
  private List<String> primitives = List.of();

  /** A standby that runs and is marked at first has some other fault, so it keeps its mark. */
  SimulatedPostgresqlAgent(SimulatedWorld world) {
    this.world = world;
    for (String primitive : primitives()) {
      replications.compute(primitive, (name, none) -> findReplication(name));
    }
  }

  /** Whether an agent ends an operation by itself if that makes no progress. */
  public static boolean endsStalled(@Nullable AgentId agent, TaskName task) {
    return AGENT.equals(agent) && (task == Task.START || task == Task.DEMOTE);
  }

  /** Returns when an agent fails an operation that hangs; empty if the timeout comes first. */
  public static Optional<Duration> findStallLimit(
      AgentId agent, TaskName task, Map<String, String> parameters, Duration timeout) {
    if (!endsStalled(agent, task)) {
      return Optional.empty();
    }
    String stated = parameters.getOrDefault(STALL_TIMEOUT, "");
    long seconds = stated.matches("\\d{1,9}") ? Long.parseLong(stated) : DEFAULT_STALL_SECONDS;
    return Optional.of(GIVING_UP.plusSeconds(seconds)).filter(end -> end.compareTo(timeout) < 0);
  }

  /** Returns what the simulation assumes about this agent, as sentences. */
  public static List<String> assumptions(Configuration configuration) {
    List<String> sentences = new ArrayList<>();
    if (configuration.allResources().anyMatch(resource -> AGENT.equals(resource.agent()))) {
      sentences.add(
          "The PostgreSQL agent ends a start or demote that hangs %d s after its `%s`."
              .formatted(GIVING_UP.toSeconds(), STALL_TIMEOUT));
    }
    for (String primitive : findPrimitives(configuration)) {
      sentences.add(
          "%s replicates synchronously, and a standby catches up in %d s."
              .formatted(primitive, CATCHING_UP.toSeconds()));
    }
    return sentences;
  }

  /** Returns the primitives that replicate synchronously. Each event asks for them. */
  @SuppressWarnings("ReferenceEquality") // comparing the contents would cost more than the search
  private List<String> primitives() {
    if (world.configuration() != searched) {
      searched = world.configuration();
      primitives = findPrimitives(searched);
    }
    return primitives;
  }

  private static List<String> findPrimitives(Configuration configuration) {
    return configuration
        .allResources()
        .filter(resource -> AGENT.equals(resource.agent()))
        .filter(resource -> !hasMode(resource, "asynchronous"))
        .map(ResourceConfig::id)
        .toList();
  }

  private static boolean hasMode(ResourceConfig resource, String mode) {
    return mode.equals(SettingSet.combine(resource.parameters()).get(MODE));
  }

  /** Whether the primary of a service marks other nodes. */
  boolean writesMarks(String primitive) {
    return primitives().contains(primitive);
  }

  /** Marks all other nodes, as a promotion does first. Returns the nodes that had no mark. */
  List<String> markOthers(String primitive, String node) {
    List<String> marked = new ArrayList<>(nodesBesides(node));
    marked.removeIf(other -> isMarked(primitive, other));
    marked.forEach(other -> setMark(primitive, other, true));
    return marked;
  }

  /** Does what the monitors of the primaries do. */
  void update() {
    for (String primitive : primitives()) {
      Replication before = replications.get(primitive);
      Replication now = replications.compute(primitive, (name, former) -> findReplication(name));
      for (NodeConfig node : world.configuration().nodes()) {
        Standby standby = new Standby(primitive, node.name());
        if (now == null || !now.standbys.contains(node.name())) {
          Optional.ofNullable(returns.remove(standby)).ifPresent(world.timer()::cancel);
          if (now != null && !now.primary.equals(node.name())) {
            setMark(primitive, node.name(), true);
          }
        } else if ((before == null || !before.standbys.contains(node.name()))
            && isMarked(primitive, node.name())) {
          returns.put(standby, world.timer().schedule(CATCHING_UP, () -> catchUp(standby)));
        }
      }
      if (now != null && now.standbys.isEmpty() && !now.equals(before)) {
        boolean waits =
            world
                .configuration()
                .findResource(primitive)
                .filter(it -> hasMode(it, "strict"))
                .isPresent();
        String text =
            waits
                ? "the commits of %s on %s wait for a standby"
                : "%s continues on %s with one copy";
        world.log().addNote(text.formatted(primitive, now.primary));
      }
      findUnattendedPrimary(primitive)
          .ifPresent(primary ->
              markOthers(primitive, primary)
                  .forEach(node -> unattended.put(new Standby(primitive, node), primary)));
    }
    new LinkedHashMap<>(unattended).forEach(this::followDemotion);
  }

  /** A standby that has received all WAL of a demoted primary lifts its own mark. */
  private void followDemotion(Standby standby, String primary) {
    Map<String, Role> roles =
        SimulatedMachines.rolesByMachine(world.machines().runningServices(), standby.primitive);
    boolean isStreaming =
        roles.containsKey(standby.node)
            && world.membership().partitions().stream()
                .anyMatch(
                    partition -> partition.contains(primary) && partition.contains(standby.node));
    if (!isStreaming || !isMarked(standby.primitive, standby.node)) {
      unattended.remove(standby);
    } else if (roles.get(primary) == Role.UNPROMOTED) {
      unattended.remove(standby);
      setMark(standby.primitive, standby.node, false);
    }
  }

  /** People may let a primary in a maintenance continue alone, so the leader marks its standbys. */
  private Optional<String> findUnattendedPrimary(String primitive) {
    Map<String, Role> roles =
        SimulatedMachines.rolesByMachine(world.machines().runningServices(), primitive);
    Map<String, Set<String>> monitored = world.monitors().monitoredServices();
    return world.membership().partitions().stream()
        .flatMap(partition -> partition.state().status().nodes().stream())
        .filter(node -> node.isUnmanaged(primitive) && roles.get(node.name()) == Role.PROMOTED)
        .map(NodeState::name)
        .filter(node -> !monitored.getOrDefault(node, Set.of()).contains(primitive))
        .findFirst();
  }

  private void catchUp(Standby standby) {
    returns.remove(standby);
    setMark(standby.primitive, standby.node, false);
  }

  private @Nullable Replication findReplication(String primitive) {
    Map<String, Role> roles =
        SimulatedMachines.rolesByMachine(world.machines().runningServices(), primitive);
    Map<String, Set<String>> monitored = world.monitors().monitoredServices();
    for (Partition partition : world.membership().partitions()) {
      List<String> reached =
          roles.keySet().stream()
              .filter(node -> partition.contains(node) || !world.membership().isMember(node))
              .toList();
      for (String node : reached) {
        if (roles.get(node) == Role.PROMOTED
            && monitored.getOrDefault(node, Set.of()).contains(primitive)
            && world.pair().canCommit(partition)) {
          return new Replication(node, reached.stream().filter(it -> !it.equals(node)).toList());
        }
      }
    }
    return null;
  }

  private List<String> nodesBesides(String node) {
    return world.configuration().nodes().stream()
        .map(NodeConfig::name)
        .filter(other -> !other.equals(node))
        .toList();
  }

  private boolean isMarked(String primitive, String node) {
    return world.configuration().findNode(node).stream()
        .anyMatch(it ->
            SettingSet.combine(it.attributes()).containsKey(IneligibilityAttribute.of(primitive)));
  }

  void setMark(String primitive, String node, boolean isMarked) {
    if (isMarked(primitive, node) != isMarked) {
      Map<String, String> mark =
          Map.of(IneligibilityAttribute.of(primitive), isMarked ? "true" : "");
      Configuration changed = new NodeAttributes(node, mark).applyTo(world.configuration());
      world.replaceConfiguration(changed);
      String text =
          isMarked ? "%s is marked as not eligible for %s" : "%s is eligible for %s again";
      world.log().addNote(text.formatted(node, primitive));
    }
  }
}
