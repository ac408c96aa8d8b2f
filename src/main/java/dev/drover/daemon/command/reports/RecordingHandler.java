package dev.drover.daemon.command.reports;

import dev.drover.daemon.command.QueryThread;
import dev.drover.daemon.command.surveys.PrivateParameterSurvey;
import dev.drover.daemon.core.NodeContext;
import dev.drover.daemon.core.ReplicatedState;
import dev.drover.daemon.recording.DecisionRecorder;
import dev.drover.format.InputException;
import dev.drover.format.xml.PrivateParameters;
import dev.drover.protocol.ArgumentBinding;
import dev.drover.protocol.ClusterMessage.CommandRequest;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.protocol.CommandArguments;
import dev.drover.protocol.OperatorRequest.ListRecordings;
import dev.drover.protocol.OperatorRequest.ShowRecordedRules;
import dev.drover.protocol.OperatorRequest.ShowRecording;
import dev.drover.recording.Recording;
import dev.drover.recording.RecordingFolder;
import dev.drover.recording.RecordingFormat;
import dev.drover.recording.RecordingList;
import dev.drover.recording.RecordingList.Gap;
import dev.drover.recording.RecordingMask;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * Sends this member's recordings to operators, compressed and in Base64. It needs no leader, and
 * reads the disk on a thread of its own.
 */
public final class RecordingHandler {
  /** Each recording that is being masked is in memory, and causes questions to the nodes. */
  private static final int MAX_MASKING = 4;

  /** Reads from the directory of recordings. */
  @FunctionalInterface
  private interface Query {
    CommandResponse run() throws IOException, InputException;
  }

  /** How long a list waits for the recordings that are not written yet. */
  private static final Duration FLUSH_TIMEOUT = Duration.ofSeconds(2);

  private final NodeContext context;
  private final ReplicatedState state;
  private final DecisionRecorder recorder;
  private final RecordingFolder folder;
  private final PrivateParameterSurvey privateParameters;
  private final QueryThread thread;
  private int maskingCount;

  public RecordingHandler(
      NodeContext context,
      ReplicatedState state,
      DecisionRecorder recorder,
      PrivateParameterSurvey privateParameters) {
    this.context = context;
    this.state = state;
    this.recorder = recorder;
    this.folder = new RecordingFolder(recorder.folder());
    this.privateParameters = privateParameters;
    this.thread = new QueryThread("recording-queries", context);
  }

  public void list(CommandRequest request, Consumer<CommandResponse> respond) {
    ListRecordings command = ListRecordings.read(new CommandArguments(request.arguments()));
    CompletableFuture<Boolean> written = recorder.flush().thenApply(done -> true);
    context.loop().schedule(FLUSH_TIMEOUT, () -> written.complete(false));
    context
        .loop()
        .whenComplete(written, isComplete -> listWritten(command, isComplete, request, respond));
  }

  private void listWritten(
      ListRecordings command,
      boolean isComplete,
      CommandRequest request,
      Consumer<CommandResponse> respond) {
    Long nodesChangedAt = state.current().snapshot().findLastChangeOfNodes();
    answer(
        command.member(),
        request,
        respond,
        () -> {
          RecordingList found = folder.list(command.since());
          List<Gap> gaps = new ArrayList<>(recorder.findGaps());
          String node = context.node();
          if (!isComplete) {
            gaps.add(
                new Gap(
                    Gap.Kind.LOST,
                    node,
                    node
                        + " may lack its latest decisions: its disk is too slow; try again later"));
          }
          for (Gap gap : found.gaps()) {
            gaps.add(new Gap(gap.kind(), node, node + ": " + gap.text()));
          }
          return encode(new RecordingList(found.recordings(), gaps, nodesChangedAt));
        });
  }

  public void show(CommandRequest request, Consumer<CommandResponse> respond) {
    ShowRecording command = ShowRecording.read(new CommandArguments(request.arguments()));
    answer(
        command.member(),
        request,
        respond,
        () -> encode(folder.read(context.node(), command.number())));
  }

  /** Reads a recording, asks the nodes which of its parameters are private, and masks it. */
  public void showMasked(CommandRequest request, Consumer<CommandResponse> reply) {
    ShowRecording command = ShowRecording.read(new CommandArguments(request.arguments()));
    if (maskingCount == MAX_MASKING) {
      reply.accept(
          CommandResponse.unavailable(
              "%s is masking %d other recordings%nhint: try again"
                  .formatted(context.node(), MAX_MASKING)));
      return;
    }
    maskingCount++;
    Consumer<CommandResponse> respond =
        response -> {
          maskingCount--;
          reply.accept(response);
        };
    Consumer<CommandResponse> respondIfFailed =
        response -> {
          if (!response.succeeded()) {
            respond.accept(response);
          }
        };
    answer(
        command.member(),
        request,
        respondIfFailed,
        () -> {
          Recording recording = folder.read(context.node(), command.number());
          context
              .loop()
              .execute(() ->
                  privateParameters.findPrivate(
                      recording.state().configuration(),
                      request.requester(),
                      found -> {
                        PrivateParameters isPrivate = found.copy();
                        answer(
                            command.member(),
                            request,
                            respond,
                            () -> encode(RecordingMask.apply(recording, isPrivate)));
                      }));
          return CommandResponse.ok("");
        });
  }

  public void showRules(CommandRequest request, Consumer<CommandResponse> respond) {
    ShowRecordedRules command =
        ArgumentBinding.read(ShowRecordedRules.class, new CommandArguments(request.arguments()));
    answer(command.member(), request, respond, () -> encode(folder.readRules(command.version())));
  }

  private void answer(
      String member, CommandRequest request, Consumer<CommandResponse> respond, Query query) {

    thread.answer(
        () -> {
          try {
            return query.run();
          } catch (InputException invalid) {
            return CommandResponse.invalid(member + ": " + invalid.getMessage());
          } catch (IOException unreadable) {
            return CommandResponse.unavailable(
                "%s cannot send its recordings: %s%nhint: use `--since`, or read `%s` on %1$s"
                    .formatted(member, DecisionRecorder.describe(unreadable), recorder.folder()));
          }
        },
        respond);
  }

  private static CommandResponse encode(Record value) throws IOException {
    return CommandResponse.ok(RecordingFormat.encodeBase64(value));
  }
}
