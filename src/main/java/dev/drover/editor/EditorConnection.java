package dev.drover.editor;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.eclipse.lsp4j.jsonrpc.Endpoint;
import org.eclipse.lsp4j.jsonrpc.MessageConsumer;
import org.eclipse.lsp4j.jsonrpc.RemoteEndpoint;
import org.eclipse.lsp4j.jsonrpc.ResponseErrorException;
import org.eclipse.lsp4j.jsonrpc.json.JsonRpcMethod;
import org.eclipse.lsp4j.jsonrpc.json.MessageJsonHandler;
import org.eclipse.lsp4j.jsonrpc.json.StreamMessageConsumer;
import org.eclipse.lsp4j.jsonrpc.json.StreamMessageProducer;
import org.eclipse.lsp4j.jsonrpc.messages.Message;
import org.eclipse.lsp4j.jsonrpc.messages.MessageIssue;
import org.eclipse.lsp4j.jsonrpc.messages.NotificationMessage;
import org.eclipse.lsp4j.jsonrpc.messages.RequestMessage;
import org.eclipse.lsp4j.jsonrpc.messages.ResponseError;
import org.eclipse.lsp4j.jsonrpc.messages.ResponseErrorCode;
import org.eclipse.lsp4j.jsonrpc.messages.ResponseMessage;
import org.eclipse.lsp4j.jsonrpc.services.ServiceEndpoints;
import org.eclipse.lsp4j.services.LanguageClient;
import org.eclipse.lsp4j.services.LanguageServer;
import org.jspecify.annotations.Nullable;

/** Exchanges messages with an editor. Each failure becomes a response without a stack trace. */
final class EditorConnection {
  private final MessageJsonHandler json;
  private final MessageConsumer output;
  private final RemoteEndpoint editor;

  EditorConnection(Endpoint server, OutputStream stream) {
    // The parameters of other methods are not read, so that they cannot hide the right error.
    Map<String, JsonRpcMethod> methods =
        new HashMap<>(ServiceEndpoints.getSupportedMethods(LanguageServer.class));
    methods.keySet().removeIf(method -> !Lifecycle.supports(method));
    json = new MessageJsonHandler(methods);
    output = new StreamMessageConsumer(stream, json);
    editor = new RemoteEndpoint(output, server, EditorConnection::toError);
  }

  LanguageClient client() {
    return ServiceEndpoints.toServiceObject(editor, LanguageClient.class);
  }

  /** Passes the editor's messages to the server until the input ends. */
  void listen(InputStream input) {
    StreamMessageProducer reader =
        new StreamMessageProducer(input, json, this::rejectInvalid) {
          @Override
          protected void fireError(Throwable unreadable) {
            respond(null, ResponseErrorCode.ParseError, "found no valid JSON-RPC message");
          }
        };
    reader.listen(editor);
  }

  private void rejectInvalid(@Nullable Message message, List<MessageIssue> issues) {
    if (message instanceof NotificationMessage) {
      return;
    }
    MessageIssue issue = issues.get(0);
    boolean isJson = !(issue.getCause() instanceof IOException);
    ResponseErrorCode code =
        isJson && message instanceof RequestMessage
            ? ResponseErrorCode.InvalidParams
            : ResponseErrorCode.ParseError;
    respond(message, code, issue.getText());
  }

  private void respond(@Nullable Message message, ResponseErrorCode code, String text) {
    ResponseMessage response = new ResponseMessage();
    if (message instanceof RequestMessage request) {
      response.setRawId(request.getRawId());
    }
    response.setError(new ResponseError(code, text, null));
    output.consume(response);
  }

  private static ResponseError toError(Throwable failure) {
    Throwable cause = failure;
    while (cause.getCause() != null) {
      cause = cause.getCause();
    }
    return cause instanceof ResponseErrorException rejected
        ? rejected.getResponseError()
        : new ResponseError(ResponseErrorCode.InternalError, "internal error: " + cause, null);
  }
}
