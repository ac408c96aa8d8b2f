package dev.drover.editor;

import static java.util.concurrent.TimeUnit.SECONDS;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.Pipe;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.eclipse.lsp4j.Diagnostic;
import org.eclipse.lsp4j.DidChangeTextDocumentParams;
import org.eclipse.lsp4j.DidOpenTextDocumentParams;
import org.eclipse.lsp4j.InitializeParams;
import org.eclipse.lsp4j.MessageActionItem;
import org.eclipse.lsp4j.MessageParams;
import org.eclipse.lsp4j.PublishDiagnosticsParams;
import org.eclipse.lsp4j.ShowMessageRequestParams;
import org.eclipse.lsp4j.TextDocumentContentChangeEvent;
import org.eclipse.lsp4j.TextDocumentItem;
import org.eclipse.lsp4j.VersionedTextDocumentIdentifier;
import org.eclipse.lsp4j.jsonrpc.Launcher;
import org.eclipse.lsp4j.launch.LSPLauncher;
import org.eclipse.lsp4j.services.LanguageClient;
import org.eclipse.lsp4j.services.LanguageServer;
import org.eclipse.lsp4j.services.TextDocumentService;

/** An editor that talks to the language server through pipes. */
final class TestEditor implements LanguageClient {
  private static final int TIMEOUT_SECONDS = 120;

  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final Map<String, PublishDiagnosticsParams> reports = new ConcurrentHashMap<>();
  private final Map<String, Integer> versions = new ConcurrentHashMap<>();
  private final OutputStream requests;
  private final OutputStream responses;
  private final Future<Boolean> result;
  private final LanguageServer server;

  TestEditor() throws IOException {
    Pipe toServer = Pipe.open();
    Pipe toEditor = Pipe.open();
    requests = Channels.newOutputStream(toServer.sink());
    responses = Channels.newOutputStream(toEditor.sink());
    result =
        threads.submit(
            () -> RuleLanguageServer.serve(Channels.newInputStream(toServer.source()), responses));
    Launcher<LanguageServer> launcher =
        LSPLauncher.createClientLauncher(
            this, Channels.newInputStream(toEditor.source()), requests, threads, each -> each);
    Future<Void> unused = launcher.startListening();
    server = launcher.getRemoteProxy();
    answerOf(server.initialize(new InitializeParams()));
  }

  static <T> T answerOf(CompletableFuture<T> request) {
    return request.orTimeout(TIMEOUT_SECONDS, SECONDS).join();
  }

  LanguageServer server() {
    return server;
  }

  TextDocumentService documents() {
    return server.getTextDocumentService();
  }

  /** Opens a file with a text, or changes its text. Nothing is saved. */
  void type(Path file, String text) {
    String uri = file.toUri().toString();
    int version = versions.merge(uri, 1, Integer::sum);
    if (version == 1) {
      documents().didOpen(new DidOpenTextDocumentParams(new TextDocumentItem(uri, "", 1, text)));
    } else {
      documents()
          .didChange(
              new DidChangeTextDocumentParams(
                  new VersionedTextDocumentIdentifier(uri, version),
                  List.of(new TextDocumentContentChangeEvent(text))));
    }
  }

  /** Waits for the diagnostics of the latest text of a file. */
  List<Diagnostic> diagnosticsOf(Path file) {
    String uri = file.toUri().toString();
    return await()
        .atMost(Duration.ofSeconds(TIMEOUT_SECONDS))
        .until(
            () -> reports.get(uri),
            report -> report != null && Objects.equals(report.getVersion(), versions.get(uri)))
        .getDiagnostics();
  }

  /** Closes the server's input, and returns whether the server was shut down before. */
  boolean disconnect() throws Exception {
    requests.close();
    boolean wasShutDown = result.get(TIMEOUT_SECONDS, SECONDS);
    responses.close();
    threads.shutdown();
    return wasShutDown;
  }

  @Override
  public void publishDiagnostics(PublishDiagnosticsParams report) {
    reports.put(report.getUri(), report);
  }

  @Override
  public void telemetryEvent(Object event) {}

  @Override
  public void showMessage(MessageParams message) {}

  @Override
  public void logMessage(MessageParams message) {}

  @Override
  public CompletableFuture<MessageActionItem> showMessageRequest(ShowMessageRequestParams request) {
    return new CompletableFuture<>();
  }
}
