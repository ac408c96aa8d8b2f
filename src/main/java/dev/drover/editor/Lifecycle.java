package dev.drover.editor;

import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.eclipse.lsp4j.jsonrpc.Endpoint;
import org.eclipse.lsp4j.jsonrpc.MessageIssueException;
import org.eclipse.lsp4j.jsonrpc.ResponseErrorException;
import org.eclipse.lsp4j.jsonrpc.messages.NotificationMessage;
import org.eclipse.lsp4j.jsonrpc.messages.ResponseError;
import org.eclipse.lsp4j.jsonrpc.messages.ResponseErrorCode;
import org.eclipse.lsp4j.jsonrpc.validation.ReflectiveMessageValidator;
import org.jspecify.annotations.Nullable;

/**
 * Passes on the messages that the server supports in its present state. It rejects other requests
 * with the error that the protocol prescribes, and drops other notifications. One thread calls it.
 */
final class Lifecycle implements Endpoint {
  private static final String INITIALIZE = "initialize";
  private static final String SHUTDOWN = "shutdown";
  private static final String EXIT = "exit";

  private static final Set<String> REQUESTS =
      Set.of(
          INITIALIZE,
          SHUTDOWN,
          "textDocument/completion",
          "textDocument/definition",
          "textDocument/hover");

  private static final Set<String> NOTIFICATIONS =
      Set.of(
          EXIT,
          "textDocument/didChange",
          "textDocument/didClose",
          "textDocument/didOpen",
          "textDocument/didSave",
          "workspace/didChangeWatchedFiles");

  private enum State {
    NEW,
    RUNNING,
    SHUT_DOWN
  }

  private final Endpoint server;
  private volatile State state = State.NEW;
  private boolean hasExited;

  Lifecycle(Endpoint server) {
    this.server = server;
  }

  static boolean supports(String method) {
    return REQUESTS.contains(method) || NOTIFICATIONS.contains(method);
  }

  boolean isShutDown() {
    return state == State.SHUT_DOWN;
  }

  @Override
  public CompletableFuture<?> request(String method, @Nullable Object parameters) {
    if (hasExited) {
      return new CompletableFuture<>(); // the process is ending, and must keep its exit code
    }
    ResponseError error = findError(method, parameters);
    if (error != null) {
      return CompletableFuture.failedFuture(new ResponseErrorException(error));
    }
    state = method.equals(SHUTDOWN) ? State.SHUT_DOWN : State.RUNNING;
    return server.request(method, method.equals(SHUTDOWN) ? null : parameters);
  }

  @Override
  public void notify(String method, @Nullable Object parameters) {
    if (method.equals(EXIT)) {
      hasExited = true;
      server.notify(method, null);
    } else if (state == State.RUNNING
        && NOTIFICATIONS.contains(method)
        && isComplete(method, parameters)) {
      server.notify(method, parameters);
    }
  }

  private @Nullable ResponseError findError(String method, @Nullable Object parameters) {
    if (state == State.SHUT_DOWN) {
      return error(ResponseErrorCode.InvalidRequest, method, "only `exit` after `shutdown`");
    }
    if (method.equals(INITIALIZE)) {
      return state == State.NEW
          ? null
          : error(ResponseErrorCode.InvalidRequest, method, "that request only once");
    }
    if (state == State.NEW) {
      return error(ResponseErrorCode.ServerNotInitialized, method, "`initialize` first");
    }
    if (!REQUESTS.contains(method)) {
      return error(ResponseErrorCode.MethodNotFound, method, "a request that the server supports");
    }
    return method.equals(SHUTDOWN) || isComplete(method, parameters)
        ? null
        : error(ResponseErrorCode.InvalidParams, method, "all its required parameters");
  }

  private static boolean isComplete(String method, @Nullable Object parameters) {
    NotificationMessage message = new NotificationMessage();
    message.setMethod(method);
    message.setParams(parameters);
    try {
      new ReflectiveMessageValidator().consume(message);
      return parameters != null;
    } catch (MessageIssueException incomplete) {
      return false;
    }
  }

  private static ResponseError error(ResponseErrorCode code, String method, String expected) {
    return new ResponseError(code, "found `%s`, expected %s".formatted(method, expected), null);
  }
}
