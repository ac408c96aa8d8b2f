package dev.drover.editor;

import dev.drover.format.DaemonThreads;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.eclipse.lsp4j.CompletionOptions;
import org.eclipse.lsp4j.DidChangeConfigurationParams;
import org.eclipse.lsp4j.DidChangeWatchedFilesParams;
import org.eclipse.lsp4j.InitializeParams;
import org.eclipse.lsp4j.InitializeResult;
import org.eclipse.lsp4j.ServerCapabilities;
import org.eclipse.lsp4j.ServerInfo;
import org.eclipse.lsp4j.TextDocumentSyncKind;
import org.eclipse.lsp4j.TextDocumentSyncOptions;
import org.eclipse.lsp4j.jsonrpc.JsonRpcException;
import org.eclipse.lsp4j.jsonrpc.services.ServiceEndpoints;
import org.eclipse.lsp4j.services.LanguageClient;
import org.eclipse.lsp4j.services.LanguageServer;
import org.eclipse.lsp4j.services.TextDocumentService;
import org.eclipse.lsp4j.services.WorkspaceService;

/** Serves one editor with the Language Server Protocol. */
public final class RuleLanguageServer implements LanguageServer {
  private final OpenDocuments documents = new OpenDocuments();
  private final CompletableFuture<LanguageClient> client = new CompletableFuture<>();
  private final DiagnosticPublisher diagnostics =
      new DiagnosticPublisher(documents, report -> client.join().publishDiagnostics(report));
  private final RuleDocumentService documentService =
      new RuleDocumentService(documents, diagnostics);
  private final CompletableFuture<Void> end = new CompletableFuture<>();

  private RuleLanguageServer() {}

  /**
   * Serves an editor until it exits, or closes the input.
   *
   * @return whether the editor has requested the shutdown first
   */
  public static boolean serve(InputStream input, OutputStream output) {
    RuleLanguageServer server = new RuleLanguageServer();
    Lifecycle lifecycle = new Lifecycle(ServiceEndpoints.toEndpoint(server));
    EditorConnection connection = new EditorConnection(lifecycle, output);
    server.client.complete(connection.client());
    DaemonThreads.start("editor", () -> server.listen(connection, input));
    server.end.join();
    server.diagnostics.close();
    return lifecycle.isShutDown();
  }

  private void listen(EditorConnection connection, InputStream input) {
    try {
      connection.listen(input);
    } catch (JsonRpcException lostEditor) {
      // the exit code tells whether the editor has ended the session properly
    } finally {
      exit();
    }
  }

  @Override
  public CompletableFuture<InitializeResult> initialize(InitializeParams parameters) {
    TextDocumentSyncOptions synchronization = new TextDocumentSyncOptions();
    synchronization.setOpenClose(true);
    synchronization.setChange(TextDocumentSyncKind.Full);
    synchronization.setSave(true);
    ServerCapabilities capabilities = new ServerCapabilities();
    capabilities.setTextDocumentSync(synchronization);
    capabilities.setCompletionProvider(new CompletionOptions(false, List.of(".", "(", "$")));
    capabilities.setHoverProvider(true);
    capabilities.setDefinitionProvider(true);
    return CompletableFuture.completedFuture(
        new InitializeResult(capabilities, new ServerInfo("drover")));
  }

  @Override
  public CompletableFuture<Object> shutdown() {
    diagnostics.close();
    return CompletableFuture.completedFuture(null);
  }

  @Override
  public void exit() {
    end.complete(null);
  }

  @Override
  public TextDocumentService getTextDocumentService() {
    return documentService;
  }

  @Override
  public WorkspaceService getWorkspaceService() {
    return new Workspace();
  }

  /** Receives what happens outside of the open files. */
  private final class Workspace implements WorkspaceService {
    @Override
    public void didChangeConfiguration(DidChangeConfigurationParams parameters) {
      // the server has no settings
    }

    @Override
    public void didChangeWatchedFiles(DidChangeWatchedFilesParams parameters) {
      diagnostics.scheduleCheck();
    }
  }
}
