package dev.drover.daemon.command.surveys;

import dev.drover.daemon.command.CommandDependencies;
import dev.drover.daemon.command.LeaderCommandContext;
import dev.drover.daemon.command.LeaderHandler;
import dev.drover.daemon.command.QueryThread;
import dev.drover.daemon.examination.ExaminationCoordinator;
import dev.drover.daemon.leader.LeadershipManager;
import dev.drover.model.status.ExaminationFault;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.protocol.MemberRequest.RecordDeviceTest;
import dev.drover.protocol.OperatorRequest;
import dev.drover.protocol.OperatorRequest.BeginRestart;
import dev.drover.protocol.OperatorRequest.FenceNode;
import dev.drover.protocol.OperatorRequest.PredictOutages;
import dev.drover.protocol.OperatorRequest.ShowReadiness;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Has the nodes run their examinations before the commands that rely on them. On the event loop
 * only.
 */
public final class ExaminationHandler {
  private final ExaminationCoordinator examinations;
  private final LeadershipManager leadership;
  private final QueryThread thread;

  public ExaminationHandler(CommandDependencies dependencies, QueryThread thread) {
    this.examinations = dependencies.examinations();
    this.leadership = dependencies.leadershipManager();
    this.thread = thread;
  }

  /** Returns a handler that examines all resources first. */
  public <C> LeaderHandler<C> beforeMove(LeaderHandler<C> handler) {
    return (command, request) ->
        examinations.refreshResources(isComplete -> {
          if (isComplete) {
            resume(handler, command, request);
          } else {
            request.reject(
                "nothing was changed: the examinations have not ended\nhint: see `drover status --full`, and run the command again");
          }
        });
  }

  /** Does the same, but accepts the last results of slow examinations. A fencing waits for none. */
  public LeaderHandler<PredictOutages> beforePrediction(LeaderHandler<PredictOutages> handler) {
    return (prediction, request) -> {
      boolean isFencing =
          prediction.command().verb().equals(OperatorRequest.verbOf(FenceNode.class));
      if (isFencing) {
        handler.handle(prediction, request);
      } else {
        examinations.refreshResources(isComplete -> resume(handler, prediction, request));
      }
    };
  }

  /** Does the same before the preview of a restart, which must stay usable as a repair. */
  public LeaderHandler<BeginRestart> beforeRestart(LeaderHandler<BeginRestart> handler) {
    return (restart, request) -> {
      if (restart.isSimulation() && !restart.isForced()) {
        examinations.refreshResources(isComplete -> resume(handler, restart, request));
      } else {
        handler.handle(restart, request);
      }
    };
  }

  /** Returns a handler that runs all examinations first, if the request asks for that. */
  public LeaderHandler<ShowReadiness> beforeReadiness(LeaderHandler<ShowReadiness> handler) {
    return (command, request) -> {
      if (!command.examine()) {
        handler.handle(command, request);
        return;
      }
      examinations.refreshAll(isComplete -> {
        if (isComplete) {
          resume(handler, command, request);
        } else {
          request.reject("Readiness for a failover is unknown: the examinations have not ended.");
        }
      });
    };
  }

  private <C> void resume(LeaderHandler<C> handler, C command, LeaderCommandContext request) {
    if (leadership.activeLeader() == request.leader()) {
      thread.passOn(command, same -> handler.handle(same, request), request.respond());
    } else {
      request.respond(
          CommandResponse.unavailable(
              "nothing was changed: the leader has changed meanwhile\nhint: run the command again"));
    }
  }

  /** Records a member's test of a device, and responds with the faults that remain. */
  public void recordDeviceTest(RecordDeviceTest test, Consumer<CommandResponse> respond) {
    examinations.deviceTested(
        test.member(),
        test.device(),
        test.failure(),
        faults ->
            respond.accept(
                CommandResponse.ok(
                    faults.stream()
                        .map(ExaminationFault::reason)
                        .distinct()
                        .collect(Collectors.joining("; ")))));
  }
}
