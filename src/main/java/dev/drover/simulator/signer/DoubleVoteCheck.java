package dev.drover.simulator.signer;

import dev.drover.model.Role;
import dev.drover.model.config.CheckConfig;
import dev.drover.model.plan.ResourceAssessment;
import dev.drover.model.signer.SignerConfig;
import dev.drover.model.task.Task;
import dev.drover.simulator.cluster.PerformedAction;
import dev.drover.simulator.cluster.ServiceNames;
import dev.drover.simulator.cluster.SimulatedMachines;
import dev.drover.simulator.cluster.SimulatedMachines.StateChange;
import dev.drover.simulator.signer.chain.Chain;
import dev.drover.simulator.signer.chain.ChainSource;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Models the votes of a signer, and finds a height at which two nodes have voted. It reads only the
 * simulated machines and the chain, and nothing that the cluster has recorded.
 *
 * <p>A signer votes at the height after the newest block on its node's disk, and again after each
 * block that it receives. It remembers its own node's votes, but knows none of another node.
 */
public final class DoubleVoteCheck {

  /** A time in which something runs on a node. */
  private record Period(String node, Instant from, Instant to) {}

  /** A node has voted at the heights after these two blocks, and at all between them. */
  private record Votes(String node, Instant firstBlock, Instant lastBlock) {}

  private final ChainHistory history;
  private final Instant end;
  private final String signer;
  private final Chain chain;
  private final List<String> followers;
  private final Task signingTask;

  private DoubleVoteCheck(SimulatedStep step, String signer) {
    history = step.chainHistory();
    end = step.endTime();
    this.signer = signer;
    Optional<ChainSource> source = ChainSource.ofSigner(signer, step.configuration());
    chain = history.chains().get(source.map(ChainSource::attribute).orElse(CheckConfig.BLOCK_TIME));
    followers = source.stream().flatMap(each -> each.followers().stream()).toList();
    boolean isPromotable =
        Stream.concat(step.madeDecisions(), step.finalDecisions())
            .flatMap(decision -> decision.assessment().allResources())
            .filter(ResourceAssessment::promotable)
            .flatMap(ResourceAssessment::primitives)
            .anyMatch(each -> each.baseName().equals(signer));
    signingTask = isPromotable || hasRunUnpromoted(history, signer) ? Task.PROMOTE : Task.START;
  }

  /**
   * A step in which no member is up has no decision that tells whether a resource is promotable.
   */
  private static boolean hasRunUnpromoted(ChainHistory history, String signer) {
    return history.states().stream()
        .map(state -> SimulatedMachines.rolesByMachine(state.runningServices(), signer))
        .anyMatch(roles -> roles.containsValue(Role.UNPROMOTED));
  }

  /**
   * Describes the first conflict of a resource's votes until the end of a step; empty if there is
   * none.
   */
  public static Optional<String> findConflict(SimulatedStep step, String resource) {
    List<String> primitives = ServiceNames.primitivesOf(step.configuration(), resource).toList();
    List<String> marked =
        SignerConfig.in(step.configuration()).stream()
            .map(SignerConfig::resource)
            .filter(primitives::contains)
            .toList();
    // The addresses and file systems of a group come before its service, and sign nothing.
    Stream<String> signers =
        marked.isEmpty()
            ? primitives.stream().reduce((earlier, later) -> later).stream()
            : marked.stream();
    return signers
        .flatMap(signer -> new DoubleVoteCheck(step, signer).findConflict().stream())
        .findFirst();
  }

  private Optional<String> findConflict() {
    List<Period> signing = findSigningPeriods();
    List<Period> following = new ArrayList<>(signing);
    followers.forEach(follower -> following.addAll(findPeriods(follower, Role::isActive)));
    List<Votes> all = new ArrayList<>();
    for (Period period : signing) {
      Votes votes =
          new Votes(
              period.node,
              findBlockOnDisk(period, following),
              chain.newestBlockOf(period.node, period.to));
      for (Votes earlier : all) {
        Instant block = Collections.max(List.of(earlier.firstBlock, votes.firstBlock));
        if (!earlier.node.equals(votes.node)
            && !block.isAfter(earlier.lastBlock)
            && !block.isAfter(votes.lastBlock)) {
          return Optional.of(
              "%s voted on both %s and %s at the height after the block of %s"
                  .formatted(signer, earlier.node, votes.node, block));
        }
      }
      all.add(votes);
    }
    return Optional.empty();
  }

  /**
   * A node receives blocks only while it runs a follower. If no check names one, it always does.
   */
  private Instant findBlockOnDisk(Period signing, List<Period> following) {
    Instant followedUntil =
        following.stream()
            .filter(each -> each.node.equals(signing.node) && each.from.isBefore(signing.from))
            .map(each -> Collections.min(List.of(each.to, signing.from)))
            .max(Comparator.naturalOrder())
            .orElse(history.states().get(0).time());
    return chain.newestBlockOf(signing.node, followers.isEmpty() ? signing.from : followedUntil);
  }

  /** A start or promotion may sign from its beginning, even if it then fails. */
  private List<Period> findSigningPeriods() {
    List<Period> periods =
        findPeriods(signer, role -> role == Role.STARTED || role == Role.PROMOTED);
    for (PerformedAction attempt : history.activations()) {
      String service = attempt.service();
      String node = attempt.action().node();

      if (service != null
          && node != null
          && ServiceNames.isInstanceOf(service, signer)
          && attempt.action().task() == signingTask) {
        // The end of an operation without a result may be long after its machine has lost power.
        periods.add(
            new Period(
                node,
                attempt.startTime(),
                attempt.isResultLost() ? attempt.startTime() : attempt.endTime()));
      }
    }
    periods.sort(Comparator.comparing(Period::from));
    return periods;
  }

  private List<Period> findPeriods(String primitive, Predicate<Role> counts) {
    List<Period> periods = new ArrayList<>();
    Map<String, Instant> open = new TreeMap<>();
    for (StateChange state : history.states()) {
      Map<String, Role> roles =
          SimulatedMachines.rolesByMachine(state.runningServices(), primitive);
      for (String node : state.runningServices().keySet()) {
        if (counts.test(roles.getOrDefault(node, Role.STOPPED))) {
          open.putIfAbsent(node, state.time());
        } else if (open.containsKey(node)) {
          periods.add(new Period(node, open.remove(node), state.time()));
        }
      }
    }
    open.forEach((node, from) -> periods.add(new Period(node, from, end)));
    return periods;
  }
}
