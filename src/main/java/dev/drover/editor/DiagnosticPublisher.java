package dev.drover.editor;

import dev.drover.format.DaemonThreads;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.eclipse.lsp4j.Diagnostic;
import org.eclipse.lsp4j.PublishDiagnosticsParams;
import org.jspecify.annotations.Nullable;

/** Checks the open files after each change. It has its own thread, so that no request waits. */
final class DiagnosticPublisher implements AutoCloseable {
  /** A check begins when the author has paused for this time. */
  private static final Duration PAUSE = Duration.ofMillis(150);

  private final OpenDocuments documents;
  private final Consumer<PublishDiagnosticsParams> editor;
  private final ScheduledExecutorService thread = DaemonThreads.scheduler("diagnostics");

  /** The files of the last report, whose diagnostics the editor keeps until they are replaced. */
  private final Set<String> reportedUris = new HashSet<>();

  private @Nullable Future<?> nextCheck;

  DiagnosticPublisher(OpenDocuments documents, Consumer<PublishDiagnosticsParams> editor) {
    this.documents = documents;
    this.editor = editor;
  }

  /** Schedules a check in place of one that has not begun. */
  synchronized void scheduleCheck() {
    if (nextCheck != null) {
      nextCheck.cancel(false);
    }
    if (!thread.isShutdown()) {
      nextCheck = thread.schedule(this::check, PAUSE.toMillis(), TimeUnit.MILLISECONDS);
    }
  }

  private void check() {
    List<Document> checked = documents.all();
    Map<String, List<Diagnostic>> byUri = DiagnosticCollector.collect(checked, documents::uriOf);
    if (thread.isShutdown()) {
      return; // the editor has ended the session
    }
    if (!Set.copyOf(checked).equals(Set.copyOf(documents.all()))) {
      return; // the positions are outdated, and the change has scheduled another check
    }
    reportedUris.addAll(byUri.keySet());
    for (String uri : reportedUris) {
      PublishDiagnosticsParams report =
          new PublishDiagnosticsParams(uri, byUri.getOrDefault(uri, List.of()));
      checked.stream()
          .filter(document -> document.uri().equals(uri))
          .forEach(document -> report.setVersion(document.version()));
      editor.accept(report);
    }
    reportedUris.retainAll(byUri.keySet());
  }

  @Override
  public synchronized void close() {
    if (nextCheck != null) {
      nextCheck.cancel(false);
    }
    thread.shutdown();
  }
}
