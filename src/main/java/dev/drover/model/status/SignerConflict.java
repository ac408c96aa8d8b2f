package dev.drover.model.status;

import dev.drover.model.AgentId;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.OtherSignerCodes;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A signer's report that something else signs with its key.
 *
 * <p>The cluster's memory keeps it as a condition that only an operator ends. Failures would not
 * do, because they expire, and are forgotten when their node reboots.
 *
 * @param resource the name of the primitive
 * @param node the name of the node on which it has exited
 * @param time when the cluster learned of it, in milliseconds
 */
public record SignerConflict(String resource, String node, long time) {
  /**
   * The result of a stop that was the first to see the exit. A failure would get the node fenced.
   */
  public static final OperationResult FOUND_BY_STOP =
      new OperationResult(OperationResult.DONE, OcfExitCode.OK, "it had detected another signer");

  /** With the name of a primitive, the name of the condition, whose subject is the node. */
  static final String CONDITION_PREFIX = "#other-signer-";

  /** Whether the result of an operation reports a conflict. */
  public static boolean isReportedBy(@Nullable AgentId agent, OperationResult result) {
    return agent != null
        && agent.mayBeUnit()
        && (result.exitCode() == OcfExitCode.OTHER_SIGNER || result.equals(FOUND_BY_STOP));
  }

  public static List<SignerConflict> allIn(ClusterMemory memory) {
    return memory.trackedConditions().stream()
        .filter(TrackedCondition::isSignerConflict)
        .map(SignerConflict::of)
        .toList();
  }

  /** Returns all conflicts, under each name that their signers may have now. */
  public static List<SignerConflict> underPresentNames(ClusterState state) {
    return allIn(state.status().memory()).stream()
        .flatMap(
            conflict ->
                conflict.namesIn(state.configuration()).stream()
                    .map(name -> new SignerConflict(name, conflict.node, conflict.time)))
        .toList();
  }

  /** Returns the signer's name and, if it was removed, each one that may be its new name. */
  public List<String> namesIn(Configuration configuration) {
    return configuration.findResource(resource).isPresent()
        ? List.of(resource)
        : Stream.concat(Stream.of(resource), OtherSignerCodes.findResources(configuration))
            .toList();
  }

  /** Returns a memory without some conflicts. */
  public static ClusterMemory removeFrom(
      ClusterMemory memory, Predicate<SignerConflict> isResolved) {
    return memory.withConditions(
        memory.trackedConditions().stream()
            .filter(each -> !each.isSignerConflict() || !isResolved.test(of(each)))
            .toList());
  }

  /** Returns a memory with this conflict, in place of an earlier one of its resource and node. */
  public ClusterMemory addTo(ClusterMemory memory) {
    TrackedCondition added =
        new TrackedCondition(CONDITION_PREFIX + resource, node, true, List.of(time));
    Stream<TrackedCondition> others =
        memory.trackedConditions().stream().filter(each -> !each.key().equals(added.key()));
    return memory.withConditions(Stream.concat(others, Stream.of(added)).toList());
  }

  private static SignerConflict of(TrackedCondition condition) {
    return new SignerConflict(
        condition.name().substring(CONDITION_PREFIX.length()),
        condition.subject(),
        condition.starts().get(0));
  }
}
