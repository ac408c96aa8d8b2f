package dev.drover.daemon.execution;

import dev.drover.daemon.core.NodeContext;
import dev.drover.executor.Examiner;
import dev.drover.executor.ResourceAgent;
import dev.drover.model.fact.ExaminationKind;
import dev.drover.model.plan.Examination;
import dev.drover.model.plan.ExaminationResult;
import dev.drover.model.status.ExaminationSubject;
import dev.drover.model.status.InstanceName;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.protocol.JsonResponse;
import dev.drover.protocol.MemberRequest.Examine;
import dev.drover.protocol.MessageCodec;
import dev.drover.transport.peer.Address;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Runs the examinations that the leader asks of this node. Each gives way to a real operation. */
public final class ExaminationService {

  /** Lets a program report its own timeout first. */
  private static final Duration GRACE_PERIOD = Duration.ofSeconds(2);

  private record Run(Examination examination, CompletableFuture<ExaminationResult> result) {}

  private final NodeContext context;
  private final Examiner examiner;
  private final FencingService fencing;
  private final Function<List<Address>, CompletableFuture<Boolean>> isAnyReachable;
  private final Queue<Run> runs = new ConcurrentLinkedQueue<>();

  /** The primitive of each running operation that changes a resource. */
  private final Queue<String> changing = new ConcurrentLinkedQueue<>();

  public ExaminationService(
      NodeContext context,
      Examiner examiner,
      FencingService fencing,
      Function<List<Address>, CompletableFuture<Boolean>> isAnyReachable) {
    this.context = context;
    this.examiner = examiner;
    this.fencing = fencing;
    this.isAnyReachable = isAnyReachable;
  }

  /**
   * Returns the request for an {@link ExaminationResult}.
   *
   * @param isRequested whether an operator waits for the result
   */
  public static Examine toRequest(String node, Examination examination, boolean isRequested) {
    return new Examine(
        node, new String(MessageCodec.toJson(examination), StandardCharsets.UTF_8), isRequested);
  }

  /** Returns an agent that ends the examinations of a resource before it changes that resource. */
  public ResourceAgent givingWayTo(ResourceAgent agents) {
    return (call, whenEnded) -> {
      if (!call.task().isStartOrPromote() && !call.task().isStopOrDemote()) {
        return agents.start(call, whenEnded);
      }
      String primitive = InstanceName.primitiveOf(call.resource());
      changing.add(primitive);
      runs.forEach(this::endIfInTheWay);
      return agents.start(
          call,
          result -> {
            changing.remove(primitive);
            whenEnded.accept(result);
          });
    };
  }

  private void endIfInTheWay(Run run) {
    if (changing.contains(run.examination.subject().resource())) {
      run.result.complete(ExaminationResult.GAVE_WAY);
    }
  }

  CommandResponse freeDevices() {
    fencing.cancelExaminations();
    return CommandResponse.ok("");
  }

  /** Answers a request. On the event loop only. */
  void handle(Examine request, Consumer<CommandResponse> respond) {
    Examination examination;
    try {
      examination =
          MessageCodec.fromJson(
              request.examination().getBytes(StandardCharsets.UTF_8), Examination.class);
    } catch (IOException unknown) {
      respond.accept(
          JsonResponse.of(
              ExaminationResult.assumed("the node's release does not know this examination")));
      return;
    }
    Run run = new Run(examination, begin(examination, request.isRequested()));
    runs.add(run);
    // An operation may have begun on another thread meanwhile.
    endIfInTheWay(run);
    Duration timeout = examination.timeout();
    context
        .loop()
        .schedule(
            timeout.plus(GRACE_PERIOD),
            () ->
                run.result.complete(
                    examination.resultOfHang(
                        "the examination did not end within %d s".formatted(timeout.toSeconds()))));
    context
        .loop()
        .whenComplete(
            run.result,
            result -> {
              runs.remove(run);
              if (examination.subject().kind() == ExaminationKind.FENCING) {
                // The agent still runs after a timeout.
                fencing.cancelExaminations();
              }
              respond.accept(JsonResponse.of(result));
            });
  }

  private CompletableFuture<ExaminationResult> begin(Examination examination, boolean isRequested) {
    ExaminationSubject subject = examination.subject();
    // An earlier leader may have asked the same, or the settings may have changed since.
    for (Run run : runs) {
      if (run.examination.equals(examination)) {
        return run.result;
      } else if (run.examination.subject().equals(subject)) {
        run.result.complete(ExaminationResult.GAVE_WAY);
        return CompletableFuture.completedFuture(ExaminationResult.GAVE_WAY);
      }
    }
    if (changing.contains(subject.resource())) {
      return CompletableFuture.completedFuture(ExaminationResult.GAVE_WAY);
    }
    return switch (subject.kind()) {
      case FENCING -> fencing.examine(examination);
      case REACH -> examineReach();
      default -> examiner.examine(examination, isRequested);
    };
  }

  /** Whether the site file of this node has {@code reach} addresses. */
  boolean hasReach() {
    return !context.site().networkCheckAddresses().isEmpty();
  }

  private CompletableFuture<ExaminationResult> examineReach() {
    if (!hasReach()) {
      return CompletableFuture.completedFuture(ExaminationResult.assumed("its site file has none"));
    }
    List<Address> addresses = context.site().networkCheckAddresses();
    String hosts = addresses.stream().map(Address::host).collect(Collectors.joining(", "));
    return isAnyReachable
        .apply(addresses)
        .thenApply(answers ->
            answers
                ? ExaminationResult.PASSED
                : ExaminationResult.failed(
                    "none of its `reach` addresses answers (%s)".formatted(hosts)));
  }
}
