package dev.drover.simulator.scenario;

import dev.drover.model.config.Configuration;
import dev.drover.model.config.StatedWitnesses;
import dev.drover.model.status.ClusterState;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Describes a cluster, the events that affect it and the expected results.
 *
 * @param name unique among the scenarios of a directory
 * @param description what the scenario shows
 * @param cluster the cluster before the first step
 * @param quorumRule how quorum is determined until a step overrides it
 * @param permanentExpectations expectations that are checked after every step
 * @param usesConnections whether the scenario asks for remote nodes as Pacemaker has them
 */
public record Scenario(
    String name,
    String description,
    ClusterState cluster,
    QuorumRule quorumRule,
    Instant startTime,
    List<Expectation> permanentExpectations,
    List<Step> steps,
    Origin origin,
    boolean usesConnections) {

  /** Creates a scenario that leaves the model of remote nodes to the simulator. */
  public Scenario(
      String name,
      String description,
      ClusterState cluster,
      QuorumRule quorumRule,
      Instant startTime,
      List<Expectation> permanentExpectations,
      List<Step> steps,
      Origin origin) {
    this(
        name,
        description,
        cluster,
        quorumRule,
        startTime,
        permanentExpectations,
        steps,
        origin,
        false);
  }

  public Scenario withOrigin(Origin other) {
    return new Scenario(
        name,
        description,
        cluster,
        quorumRule,
        startTime,
        permanentExpectations,
        steps,
        other,
        usesConnections);
  }

  /** Returns whether the initial status has results of operations. */
  public boolean beginsWithHistory() {
    return cluster.status().nodes().stream().anyMatch(node -> !node.history().isEmpty());
  }

  /** Returns the expectations of all steps, and the permanent ones. */
  public Stream<Expectation> allExpectations() {
    return Stream.concat(
        permanentExpectations.stream(),
        steps.stream().flatMap(step -> step.expectations().stream()));
  }

  /**
   * Tells where a scenario is written, and how it can be selected.
   *
   * @param line the line of its heading, from 1; 0 if it is in no file
   * @param exampleLine the line of its row in the examples of an outline; otherwise the same as
   *     {@code line}
   * @param tags each with its {@code @}
   * @param clusterFile the path of its cluster file; null if the scenario contains its cluster
   * @param warnings about the keywords and the order of its Gherkin steps
   */
  public record Origin(
      int line,
      int exampleLine,
      List<String> tags,
      @Nullable String clusterFile,
      List<ScenarioWarning> warnings) {
    /** The origin of a scenario that is in no file. */
    public static final Origin NONE = new Origin(0, 0, List.of(), null, List.of());

    public Origin withWarnings(List<ScenarioWarning> others) {
      return new Origin(line, exampleLine, tags, clusterFile, List.copyOf(others));
    }

    /** Ignores the path, so that a copy of a scenario in another directory equals the original. */
    @Override
    public boolean equals(@Nullable Object other) {
      return other instanceof Origin origin
          && line == origin.line
          && exampleLine == origin.exampleLine
          && tags.equals(origin.tags);
    }

    @Override
    public int hashCode() {
      return Objects.hash(line, exampleLine, tags);
    }
  }

  /** Lists how a scenario determines quorum. */
  public enum QuorumRule {
    /** Members have quorum if they are more than half of all members and stated witnesses. */
    MAJORITY,
    /**
     * For clusters of two members: a member that loses the other one keeps quorum. A member that
     * boots gains quorum only after it has reached the other one.
     */
    TWO_NODE,
    /** Quorum is as the reported status says, and changes only if a step changes it. */
    AS_REPORTED,
    /**
     * For two members without a witness: as {@link #TWO_NODE}, but a member continues alone only if
     * the other one has left, or is certainly off. That is what the daemons do.
     */
    PAIR;

    /** Returns the rule of a cluster whose scenario names none. */
    public static QuorumRule defaultFor(Configuration configuration) {
      if (configuration.memberNodes().size() != 2) {
        return MAJORITY;
      }
      return StatedWitnesses.of(configuration)
          .map(witnesses -> witnesses.isEmpty() ? PAIR : MAJORITY)
          .orElse(TWO_NODE);
    }
  }

  /**
   * Holds events that happen together and the expectations afterwards.
   *
   * @param title a description from the scenario file; null if there is none
   * @param events applied in order before the cluster decides; may be empty
   * @param expectations checked when the cluster is idle
   * @param lines where the step and its expectations are in a file
   */
  public record Step(
      @Nullable String title,
      List<ScenarioEvent> events,
      List<Expectation> expectations,
      StepLines lines) {
    /** Creates a step that is in no file. */
    public Step(
        @Nullable String title, List<ScenarioEvent> events, List<Expectation> expectations) {
      this(title, events, expectations, new StepLines(0, Map.of(), Map.of()));
    }

    /** Returns the title, or a description of the events. */
    public String description() {
      if (title != null) {
        return title;
      }
      if (events.isEmpty()) {
        return "no event";
      }
      return events.stream().map(ScenarioEvent::description).collect(Collectors.joining(", "));
    }
  }

  /**
   * Tells the lines of a step in its file, from 1.
   *
   * @param first the line in which the step begins; 0 if it is in no file
   * @param byExpectation the line of each expectation, including permanent ones
   * @param byEvent the line of each event, including those during an action
   */
  public record StepLines(
      int first, Map<Expectation, Integer> byExpectation, Map<ScenarioEvent, Integer> byEvent) {
    /** Returns the line of an event, or of the step if the event has none. */
    public int of(ScenarioEvent event) {
      return byEvent.getOrDefault(event, first);
    }

    /** Returns the line of an expectation, or of the step if the expectation has none. */
    public int of(Expectation expectation) {
      return byExpectation.getOrDefault(expectation, first);
    }
  }
}
