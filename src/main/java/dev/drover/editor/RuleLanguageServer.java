package dev.drover.editor;

import dev.drover.format.DaemonThreads;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.eclipse.lsp4j.CompletionOptions;
import org.eclipse.lsp4j.DidChangeConfigurationParams;
import org.eclipse.lsp4j.DidChangeWatchedFilesParams;
import org.eclipse.lsp4j.InitializeParams;
import org.eclipse.lsp4j.InitializeResult;
import org.eclipse.lsp4j.ServerCapabilities;
import org.eclipse.lsp4j.ServerInfo;
import org.eclipse.lsp4j.SetTraceParams;
import org.eclipse.lsp4j.TextDocumentSyncKind;
import org.eclipse.lsp4j.TextDocumentSyncOptions;
import org.eclipse.lsp4j.jsonrpc.Launcher;
import org.eclipse.lsp4j.launch.LSPLauncher;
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
  private volatile boolean isShutDown;

  private RuleLanguageServer() {}

  /**
   * Serves an editor until it exits, or closes the input.
   *
   * @return whether the editor has requested the shutdown first
   */
  public static boolean serve(InputStream input, OutputStream output) {
    RuleLanguageServer server = new RuleLanguageServer();
    ExecutorService reader = Executors.newSingleThreadExecutor(DaemonThreads.named("editor"));
    try {
      Launcher<LanguageClient> launcher =
          LSPLauncher.createServerLauncher(server, input, output, reader, messages -> messages);
      server.client.complete(launcher.getRemoteProxy());
      Future<Void> unused = launcher.startListening();
      // This task waits behind the one that reads the input.
      reader.execute(server::exit);
      server.end.join();
      return server.isShutDown;
    } finally {
      reader.shutdown();
      server.diagnostics.close();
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
    isShutDown = true;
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

  @Override
  public void setTrace(SetTraceParams parameters) {
    // the server has no trace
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
