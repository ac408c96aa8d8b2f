package dev.drover.model.status;

import dev.drover.model.AgentId;
import dev.drover.model.ResourceKind;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.ResourceConfig;
import dev.drover.model.signer.OtherSignerCodes;
import dev.drover.model.signer.SignerConfig;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A detection that something else than a signer has its key.
 *
 * <p>The cluster's memory keeps it as a condition that only an operator ends. Failures would not
 * do, because they expire, and are forgotten when their node reboots.
 *
 * @param resource the name of the primitive
 * @param node the name of the node on which it was detected
 * @param time when the cluster learned of it, in milliseconds
 */
public record SignerConflict(String resource, String node, long time, Kind kind) {
  /** Lists how a conflict is detected. */
  public enum Kind {
    /** The signer has exited with a code that reports another signer. */
    EXIT("#other-signer-"),

    /** The signer's key answers on a node that may not sign, and no stop has ended that. */
    STRAY_KEY("#stray-signer-"),

    /** The resource is a follower, and has answered with the key of its signer. */
    FOLLOWER_KEY("#signing-follower-");

    /** With the name of a primitive, the name of the condition, whose subject is the node. */
    private final String prefix;

    Kind(String prefix) {
      this.prefix = prefix;
    }

    static Optional<Kind> ofCondition(String name) {
      return Stream.of(values()).filter(kind -> name.startsWith(kind.prefix)).findFirst();
    }
  }

  /**
   * The result of a stop that was the first to see the exit. A failure would get the node fenced.
   */
  public static final OperationResult FOUND_BY_STOP =
      new OperationResult(OperationResult.DONE, OcfExitCode.OK, "it had detected another signer");

  /** Creates the conflict that a signer has reported by its exit. */
  public SignerConflict(String resource, String node, long time) {
    this(resource, node, time, Kind.EXIT);
  }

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
        .flatMap(conflict ->
            conflict.namesIn(state.configuration()).stream()
                .map(name -> new SignerConflict(name, conflict.node, conflict.time, conflict.kind)))
        .toList();
  }

  /** Returns the signer's name and, if it was removed, each one that may be its new name. */
  public List<String> namesIn(Configuration configuration) {
    return configuration.findResource(resource).isPresent()
        ? List.of(resource)
        : Stream.concat(Stream.of(resource), findPossibleNames(configuration)).distinct().toList();
  }

  private Stream<String> findPossibleNames(Configuration configuration) {
    Stream<SignerConfig> signers =
        SignerConfig.in(configuration).stream().filter(signer -> signer.key().isConfigured());
    return switch (kind) {
      case EXIT -> OtherSignerCodes.findResources(configuration);
      case STRAY_KEY -> signers.map(SignerConfig::resource);
      case FOLLOWER_KEY ->
          signers.flatMap(signer -> signer.followers().stream().filter(signer::startsAsFollower));
    };
  }

  /** Whether only the instance on this node must stop, because the signer may need the others. */
  public boolean concernsOneInstance(Configuration configuration) {
    return kind == Kind.FOLLOWER_KEY
        && configuration.resources().stream()
            .filter(outermost ->
                outermost.kind() == ResourceKind.CLONE || outermost.container() != null)
            .flatMap(ResourceConfig::selfAndDescendants)
            .anyMatch(member -> member.id().equals(resource));
  }

  /** Whether this concerns a follower that is not known to have stopped. */
  public boolean mayFollowerRun(ClusterState state) {
    return kind == Kind.FOLLOWER_KEY
        && state.status().findNode(node).stream()
            .flatMap(host -> host.claims(resource::equals).stream())
            .anyMatch(claim -> claim.evidence() != Claim.Evidence.UNVERIFIED);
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
        new TrackedCondition(kind.prefix + resource, node, true, List.of(time));
    Stream<TrackedCondition> others =
        memory.trackedConditions().stream().filter(each -> !each.key().equals(added.key()));
    return memory.withConditions(Stream.concat(others, Stream.of(added)).toList());
  }

  private static SignerConflict of(TrackedCondition condition) {
    Kind kind = Kind.ofCondition(condition.name()).orElseThrow();
    return new SignerConflict(
        condition.name().substring(kind.prefix.length()),
        condition.subject(),
        condition.starts().get(0),
        kind);
  }
}
