package dev.drover.daemon.command;

import dev.drover.daemon.core.NodeContext;
import dev.drover.daemon.core.ReplicatedState;
import dev.drover.daemon.membership.OpenLog;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.protocol.MessageCodec;
import dev.drover.protocol.ResponseData.CommittedChange;
import dev.drover.raft.AppendResult;
import dev.drover.raft.replica.RaftReplica;
import dev.drover.state.ClusterStateMachine.EntryResult;
import dev.drover.state.LogEntry;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Appends the changes of commands to the replicated log. On the event loop only. */
public final class LogEntryAppender {

  private final NodeContext context;
  private final OpenLog log;
  private final ReplicatedState state;

  public LogEntryAppender(NodeContext context, OpenLog log, ReplicatedState state) {
    this.context = context;
    this.log = log;
    this.state = state;
  }

  /** Appends an entry, and responds once it is applied. The response contains its log index. */
  public void append(LogEntry entry, Consumer<CommandResponse> respond) {
    RaftReplica replica = log.replica();
    if (replica == null) {
      respond.accept(CommandResponse.unavailable("the log is not open"));
      return;
    }
    CompletableFuture<AppendResult> appended;
    try {
      appended = replica.append(MessageCodec.encode(entry));
    } catch (IllegalArgumentException tooLarge) {
      respond.accept(CommandResponse.invalid(String.valueOf(tooLarge.getMessage())));
      return;
    }
    var unused =
        appended.whenComplete((result, problem) ->
            context.loop().execute(() -> respond.accept(response(result, problem))));
  }

  /**
   * Commits an entry that changes nothing, because no configuration has its expected index.
   *
   * @param onCommitted runs after all earlier entries are applied
   */
  public void appendBarrier(Runnable onCommitted, Consumer<CommandResponse> onFailure) {
    append(
        new LogEntry.ConfigurationChange(Long.MAX_VALUE, "", "", "", 0, null),
        response -> {
          if (response.exitCode() == CommandResponse.UNAVAILABLE) {
            onFailure.accept(response);
          } else {
            onCommitted.run();
          }
        });
  }

  private CommandResponse response(@Nullable AppendResult result, @Nullable Throwable problem) {
    if (result == null) {
      return CommandResponse.unavailable(
          "the change may not have been committed: "
              + (problem == null ? "no reply" : problem.getMessage())
              + "\nhint: check `drover status` for a change of leader, then retry");
    }
    try {
      EntryResult entryResult = MessageCodec.decodeEntryResult(result.reply());
      state.current().snapshot().events().stream()
          .filter(event -> event.index() == entryResult.index())
          .forEach(event -> context.logger().log(event.text()));
      return entryResult.applied()
          ? new CommittedChange(entryResult.index(), "").toResponse()
          : CommandResponse.rejected(entryResult.message());
    } catch (IOException e) {
      return CommandResponse.unavailable("the reply cannot be read: " + e.getMessage());
    }
  }
}
