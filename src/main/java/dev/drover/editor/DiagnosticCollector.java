package dev.drover.editor;

import dev.drover.rules.check.RuleCheck;
import dev.drover.rules.source.InvalidRulesException;
import dev.drover.rules.source.InvalidRulesException.RuleProblem;
import dev.drover.rules.source.RuleFolder;
import dev.drover.rules.source.RuleNotice;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.eclipse.lsp4j.Diagnostic;
import org.eclipse.lsp4j.DiagnosticSeverity;
import org.eclipse.lsp4j.Position;
import org.eclipse.lsp4j.Range;

/** Turns the results of {@code drover rules check} for one directory into diagnostics. */
final class DiagnosticCollector {
  private static final String SOURCE = "drover";
  private static final Pattern TOKEN = Pattern.compile("(?:new\\s+)?[\\w$]+|.?");

  private final List<Document> documents;
  private final Function<Path, String> uriOf;
  private final Map<String, List<Diagnostic>> byUri = new LinkedHashMap<>();

  private DiagnosticCollector(List<Document> documents, Function<Path, String> uriOf) {
    this.documents = documents;
    this.uriOf = uriOf;
    documents.forEach(document -> byUri.put(document.uri(), new ArrayList<>()));
  }

  /** Returns the diagnostics of the open documents, and of other files in their directories. */
  static Map<String, List<Diagnostic>> collect(List<Document> open, Function<Path, String> uriOf) {
    Map<String, List<Diagnostic>> all = new LinkedHashMap<>();
    open.stream()
        .collect(Collectors.groupingBy(Document::folder))
        .forEach((folder, documents) -> {
          DiagnosticCollector collector = new DiagnosticCollector(documents, uriOf);
          folder.ifPresentOrElse(collector::check, collector::rejectPath);
          collector.byUri.forEach(
              (uri, found) -> all.computeIfAbsent(uri, first -> new ArrayList<>()).addAll(found));
        });
    return all;
  }

  private void rejectPath() {
    addToDocuments(
        DiagnosticSeverity.Error,
        "found a file outside of a stage, expected the path " + RuleFolder.PATH_FORM);
  }

  private void check(Path folder) {
    try {
      RuleCheck check = RuleCheck.run(folder, OpenDocuments.textsByName(documents));
      check.notices().forEach(this::add);
      check.warnings().inRules().forEach(problem -> add(problem, DiagnosticSeverity.Warning));
      check
          .warnings()
          .ofDirectory()
          .forEach(warning -> addToDocuments(DiagnosticSeverity.Warning, warning));
    } catch (InvalidRulesException invalid) {
      invalid.problems().forEach(problem -> add(problem, DiagnosticSeverity.Error));
      pointToOtherFile(invalid.problems().get(0));
    } catch (RuntimeException | StackOverflowError failure) {
      addToDocuments(DiagnosticSeverity.Error, "internal error: " + failure);
    }
  }

  /** An error ends the check, so a document without diagnostics need not be correct. */
  private void pointToOtherFile(RuleProblem error) {
    String message = "the check has stopped at an error in another file: " + error;
    for (Document document : documents) {
      if (diagnosticsOf(document.uri()).isEmpty()) {
        add(document.uri(), firstLine(document), DiagnosticSeverity.Information, message);
      }
    }
  }

  private void add(RuleNotice notice) {
    String uri = uriOf.apply(Path.of(notice.file()));
    add(uri, rangeOf(uri, notice.line(), 0, ""), DiagnosticSeverity.Information, notice.message());
  }

  private void add(RuleProblem problem, DiagnosticSeverity severity) {
    if (problem.line() == 0) {
      addToDocuments(severity, problem.toString());
      return;
    }
    String uri = uriOf.apply(Path.of(problem.file()));
    Range range = rangeOf(uri, problem.line(), problem.column(), problem.found().toString());
    add(uri, range, severity, problem.describe());
  }

  /** Shows a message without a position of its own where the author will see it. */
  private void addToDocuments(DiagnosticSeverity severity, String message) {
    documents.forEach(document -> add(document.uri(), firstLine(document), severity, message));
  }

  private void add(String uri, Range range, DiagnosticSeverity severity, String message) {
    diagnosticsOf(uri).add(new Diagnostic(range, message, severity, SOURCE));
  }

  private List<Diagnostic> diagnosticsOf(String uri) {
    return byUri.computeIfAbsent(uri, first -> new ArrayList<>());
  }

  private Range firstLine(Document document) {
    return rangeOf(document.uri(), 1, 0, "");
  }

  /**
   * Returns the range of the wrong text, or else of the token at its position.
   *
   * @param column from 1; 0 for the whole line
   */
  private Range rangeOf(String uri, int line, int column, String found) {
    Position start = new Position(line - 1, Math.max(0, column - 1));
    Document document =
        documents.stream().filter(each -> each.uri().equals(uri)).findFirst().orElse(null);
    if (document == null) {
      return new Range(start, start);
    }
    int offset = document.offsetOf(start);
    int end = document.offsetOf(new Position(line - 1, Integer.MAX_VALUE));
    Matcher token = TOKEN.matcher(document.text()).region(offset, end);
    if (column > 0 && document.text().startsWith(found, offset)) {
      end = offset + found.length();
    } else if (column > 0 && token.lookingAt()) {
      end = token.end();
    }
    return new Range(document.positionOf(offset), document.positionOf(end));
  }
}
