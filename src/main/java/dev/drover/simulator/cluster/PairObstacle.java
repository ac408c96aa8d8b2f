package dev.drover.simulator.cluster;

import dev.drover.controller.PairSituation;
import dev.drover.controller.PairSituation.Circumstance;
import dev.drover.controller.PairVerdict;
import dev.drover.model.config.NodeConfig;
import dev.drover.model.config.SafeToRunTwice;
import dev.drover.model.config.StatedWitnesses;
import dev.drover.model.fact.ClusterProblem;
import dev.drover.model.plan.Action;
import dev.drover.model.plan.Decision;
import dev.drover.model.problem.ProblemId;
import dev.drover.model.problem.Remedy;
import dev.drover.model.problem.RemedyKind;
import dev.drover.model.status.ClusterState;
import java.util.List;
import java.util.Optional;

/** Lists why the remaining member of a pair does not continue alone. */
public enum PairObstacle {
  NOT_FENCED(
      "a pair never fails over without fencing: the remaining member does nothing until the other one is back, or `drover stonith confirm` is run"),
  MAINTENANCE(
      "a pair fences no member during maintenance: the remaining member does nothing until the other one is back, or `drover stonith confirm` is run"),
  FENCING_PENDING(
      "a member of a pair takes nothing over before it has fenced the other one, whatever a resource `requires`"),
  ONLY_ISOLATED(
      "a pair does not fail over after fencing that leaves the power on: the remaining member waits for `drover stonith confirm`"),
  NO_REACH(
      "a member of a pair does not continue alone while none of its `reach` addresses answers"),
  BOOTED_ALONE(
      "a member of a pair that has booted does nothing until the other one is back, or `drover stonith confirm` is run");

  /** Tells how to get results for the real cluster. */
  public static final String HINT =
      "add `witnesses: []` or `witnesses: [NAME]` to the file, to simulate what your cluster does";

  private final String sentence;

  PairObstacle(String sentence) {
    this.sentence = sentence;
  }

  /** Returns what a verdict means for a simulated member; empty if that member continues. */
  static Optional<PairObstacle> of(PairVerdict verdict) {
    return switch (verdict) {
      case TAKE_OVER -> Optional.empty();
      case FENCE_FIRST -> Optional.of(FENCING_PENDING);
      case WAIT_SHUTTING_DOWN, WAIT_STATE_IN_DOUBT -> Optional.of(BOOTED_ALONE);
      case WAIT_NO_NETWORK -> Optional.of(NO_REACH);
      case WAIT_ONLY_ISOLATED -> Optional.of(ONLY_ISOLATED);
      case WAIT_PARTNER_ANSWERS, WAIT_NO_FENCING -> Optional.of(NOT_FENCED);
    };
  }

  /** Returns what the daemons do, as a sentence without a full stop. */
  public String sentence() {
    return sentence;
  }

  /** Returns the wait for the other member as a daemon would report it. */
  public ClusterProblem toProblem(String partner) {
    return switch (this) {
      case NOT_FENCED, ONLY_ISOLATED ->
          problem(ProblemId.PAIR_WITHOUT_FENCING, RemedyKind.CONFIRM_FENCING.of(partner));
      case MAINTENANCE, FENCING_PENDING ->
          problem(ProblemId.FENCING_PENDING, RemedyKind.CONFIRM_FENCING.of(partner));
      case NO_REACH -> problem(ProblemId.REACH_LOST, RemedyKind.RECONNECT_OR_CONFIRM.of(partner));
      case BOOTED_ALONE ->
          problem(ProblemId.STATE_AWAITED, RemedyKind.CONFIRM_DATA_LOSS.of(partner));
    };
  }

  /** Returns the event and the wait in few words, for the first sentence about a service. */
  public String describeWait(String partner) {
    String text =
        switch (this) {
          case NOT_FENCED -> "%s is lost, and a pair never fails over without fencing";
          case MAINTENANCE -> "%s is lost, and maintenance prevents its fencing";
          case FENCING_PENDING -> "%s is lost, and is not fenced yet";
          case ONLY_ISOLATED -> "%s is lost, and its fencing has left the power on";
          case NO_REACH -> "%s is lost, and none of the `reach` addresses answers";
          case BOOTED_ALONE -> "%s is absent, and the other member has booted alone";
        };
    return (text + "; Drover waits until %1$s is back or confirmed off").formatted(partner);
  }

  private ClusterProblem problem(ProblemId id, Remedy remedy) {
    return ClusterProblem.error(id, remedy.subject(), sentence, remedy);
  }

  /** Says that a simulation has continued where a pair would not. */
  public String caveat() {
    return "this needs a witness, because " + sentence;
  }

  /**
   * Returns what keeps a pair from carrying out a decision that was made as if there were a third
   * vote; empty if nothing does, or the cluster is no pair.
   */
  public static Optional<PairObstacle> ignoredBy(Decision decision, ClusterState state) {
    List<NodeConfig> members = state.configuration().memberNodes();
    boolean mayBePair =
        members.size() == 2
            && StatedWitnesses.of(state.configuration()).orElse(List.of()).isEmpty();
    List<Action> actions = decision.transition().executedActions();
    PairVerdict verdict =
        PairSituation.PARTNER_LOST
            .with(
                Circumstance.SAFE_TO_RUN_TWICE,
                SafeToRunTwice.permitsTakeover(state.configuration()))
            .with(
                Circumstance.NO_FENCING,
                actions.stream().noneMatch(action -> action.kind() == Action.ExecutorKind.FENCE))
            .verdict();
    return mayBePair
            && verdict == PairVerdict.WAIT_NO_FENCING
            && members.stream().anyMatch(member -> isLost(state, member.name()))
            && actions.stream().anyMatch(action -> action.task().isStartOrPromote())
        ? Optional.of(NOT_FENCED)
        : Optional.empty();
  }

  /** Whether a member is gone without having been shut down or fenced. */
  static boolean isLost(ClusterState state, String member) {
    return state
        .status()
        .findNode(member)
        .filter(node -> !node.belongsToCluster() && node.shouldBeUp())
        .isPresent();
  }
}
