package dev.drover.daemon.execution;

import dev.drover.daemon.core.NodeContext;
import dev.drover.executor.ResourceAgent;
import dev.drover.executor.check.CheckTrial;
import dev.drover.format.configuration.CheckMistake;
import dev.drover.model.config.CheckConfig;
import dev.drover.model.status.CheckState;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.protocol.JsonResponse;
import dev.drover.protocol.MemberRequest.TryCheck;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/** Answers the leader's questions about the health checks of this node. On the event loop only. */
public final class CheckQuestionHandler {

  /** Keeps the response far below the size of a message. */
  private static final int MAX_STATES = 2000;

  /** The states of the checks of one node, as they are sent. */
  public record States(List<CheckState> states) {}

  private final NodeContext context;
  private final ResourceAgent agents;
  private final Executor fileReader;

  CheckQuestionHandler(NodeContext context, ResourceAgent agents, Executor fileReader) {
    this.context = context;
    this.agents = agents;
    this.fileReader = fileReader;
  }

  CommandResponse listStates() {
    List<CheckState> worstFirst =
        context.statistics().checks().states(context.node()).stream()
            .sorted(Comparator.comparing(CheckState::verdict))
            .limit(MAX_STATES)
            .toList();
    return JsonResponse.of(new States(worstFirst));
  }

  CommandResponse readBlockTime(String attribute) {
    context.statistics().checks().readBlockTime(attribute);
    return CommandResponse.ok("");
  }

  void tryCheck(TryCheck request, Consumer<CommandResponse> respond) {
    List<CheckConfig> checks = CheckConfig.allIn(request.options());
    String resource = request.resource();
    if (resource.isEmpty()
        || checks.size() != 1
        || !CheckMistake.findAll(checks.get(0)).isEmpty()) {
      respond.accept(CommandResponse.invalid("expected a resource and one valid check"));
      return;
    }
    fileReader.execute(() ->
        CheckTrial.run(
            agents,
            context.machine().monotonicClock(),
            resource,
            checks.get(0),
            context.node(),
            trial -> context.loop().execute(() -> respond.accept(JsonResponse.of(trial)))));
  }
}
