package dev.drover.daemon.command.surveys;

import dev.drover.daemon.command.CommandDependencies;
import dev.drover.daemon.command.surveys.NodeSurvey.Question;
import dev.drover.daemon.membership.ReachableNodes;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.NodeState;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.protocol.JsonResponse;
import dev.drover.protocol.MemberRequest.ShowOwnState;
import dev.drover.state.StatusDraft;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

/**
 * Asks the other members what they have done without quorum, such as stopping their services. None
 * of that is replicated before there is a leader again. On the event loop only.
 */
public final class OwnStateSurvey {
  /** The status waits this long for a member. */
  private static final Duration TIMEOUT = Duration.ofSeconds(1);

  private final CommandDependencies dependencies;

  public OwnStateSurvey(CommandDependencies dependencies) {
    this.dependencies = dependencies;
  }

  /** Answers the question of another member. */
  public CommandResponse answer() {
    return dependencies
        .leaderLossHandler()
        .ownState()
        .map(JsonResponse::of)
        .orElseGet(() -> CommandResponse.unavailable("this member does not decide alone"));
  }

  /** Passes on a state in which each member that answers has described its own node. */
  public void complete(ClusterState known, Consumer<ClusterState> onFinished) {
    String self = dependencies.context().node();
    ReachableNodes reachable = dependencies.membership().reachableNodes();
    boolean hasNoQuorumPolicy = dependencies.context().site().members().size() > 2;
    List<Question> questions =
        reachable.members().stream()
            .sorted()
            .filter(member -> hasNoQuorumPolicy && reachable.sendsHeartbeats(member))
            .map(member -> new Question(member, new ShowOwnState()))
            .toList();
    new NodeSurvey(dependencies)
        .ask(
            questions,
            self,
            TIMEOUT,
            answers -> {
              StatusDraft draft = new StatusDraft(known);
              answers.forEach((question, answer) ->
                  JsonResponse.read(answer, NodeState.class)
                      .filter(node -> question.node().equals(node.name()))
                      .ifPresent(draft::replaceNode));
              onFinished.accept(draft.toState());
            });
  }
}
