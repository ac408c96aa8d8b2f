package dev.drover.editor;

import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.drover.rules.compiler.FactVocabulary;
import dev.drover.rules.source.FactCatalogue;
import dev.drover.rules.source.FactUse;
import dev.drover.rules.source.RuleCatalogue;
import dev.drover.rules.source.RuleCatalogue.RuleDescription;
import dev.drover.rules.source.RuleFolder;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.eclipse.lsp4j.CompletionItem;
import org.eclipse.lsp4j.CompletionList;
import org.eclipse.lsp4j.CompletionParams;
import org.eclipse.lsp4j.DefinitionParams;
import org.eclipse.lsp4j.DidChangeTextDocumentParams;
import org.eclipse.lsp4j.DidCloseTextDocumentParams;
import org.eclipse.lsp4j.DidOpenTextDocumentParams;
import org.eclipse.lsp4j.DidSaveTextDocumentParams;
import org.eclipse.lsp4j.Hover;
import org.eclipse.lsp4j.HoverParams;
import org.eclipse.lsp4j.Location;
import org.eclipse.lsp4j.LocationLink;
import org.eclipse.lsp4j.Position;
import org.eclipse.lsp4j.Range;
import org.eclipse.lsp4j.TextDocumentContentChangeEvent;
import org.eclipse.lsp4j.TextDocumentItem;
import org.eclipse.lsp4j.TextDocumentPositionParams;
import org.eclipse.lsp4j.VersionedTextDocumentIdentifier;
import org.eclipse.lsp4j.jsonrpc.messages.Either;
import org.eclipse.lsp4j.services.TextDocumentService;

/** Follows the changes of rule files in the editor, and answers its requests about them. */
final class RuleDocumentService implements TextDocumentService {
  private final FactCatalogue catalogue = FactCatalogue.load();
  private final OpenDocuments documents;
  private final DiagnosticPublisher diagnostics;

  /** The subject of a request. */
  private record Request(Document document, Cursor cursor, RuleFolder rules) {}

  RuleDocumentService(OpenDocuments documents, DiagnosticPublisher diagnostics) {
    this.documents = documents;
    this.diagnostics = diagnostics;
  }

  @Override
  public void didOpen(DidOpenTextDocumentParams parameters) {
    TextDocumentItem opened = parameters.getTextDocument();
    Document.of(opened.getUri(), opened.getVersion(), opened.getText()).ifPresent(documents::put);
    diagnostics.scheduleCheck();
  }

  @Override
  public void didChange(DidChangeTextDocumentParams parameters) {
    VersionedTextDocumentIdentifier changed = parameters.getTextDocument();
    for (TextDocumentContentChangeEvent change : parameters.getContentChanges()) {
      Document.of(changed.getUri(), changed.getVersion(), change.getText())
          .ifPresent(documents::put);
    }
    diagnostics.scheduleCheck();
  }

  @Override
  public void didClose(DidCloseTextDocumentParams parameters) {
    documents.remove(parameters.getTextDocument().getUri());
    diagnostics.scheduleCheck();
  }

  @Override
  public void didSave(DidSaveTextDocumentParams parameters) {
    diagnostics.scheduleCheck();
  }

  @Override
  public CompletableFuture<Either<List<CompletionItem>, CompletionList>> completion(
      CompletionParams parameters) {
    return completedFuture(
        Either.forLeft(readRequest(parameters).map(this::complete).orElse(List.of())));
  }

  @Override
  public CompletableFuture<Hover> hover(HoverParams parameters) {
    return completedFuture(
        readRequest(parameters)
            .flatMap(request -> symbolFinder(request).findAtCursor())
            .map(Symbol::toHover)
            .orElse(null));
  }

  @Override
  public CompletableFuture<Either<List<? extends Location>, List<? extends LocationLink>>>
      definition(DefinitionParams parameters) {
    return completedFuture(
        Either.forLeft(readRequest(parameters).map(this::findConcludingRules).orElse(List.of())));
  }

  /** Returns empty if the file is not open, or the position is in a comment or in quoted text. */
  private Optional<Request> readRequest(TextDocumentPositionParams parameters) {
    return documents
        .find(parameters.getTextDocument().getUri())
        .flatMap(document ->
            Cursor.at(document.text(), document.offsetOf(parameters.getPosition()))
                .map(cursor -> new Request(document, cursor, documents.rulesAround(document))));
  }

  private SymbolFinder symbolFinder(Request request) {
    FactSymbols facts = new FactSymbols(catalogue, FactVocabulary.of(request.rules()));
    return new SymbolFinder(facts, request.cursor(), request.document().stage());
  }

  private List<CompletionItem> complete(Request request) {
    Range typed =
        new Range(
            request.document().positionOf(request.cursor().wordStart()),
            request.document().positionOf(request.cursor().offset()));
    List<Symbol> symbols = symbolFinder(request).findCandidates();
    return IntStream.range(0, symbols.size())
        .mapToObj(rank -> symbols.get(rank).toCompletion(typed, rank))
        .toList();
  }

  private List<Location> findConcludingRules(Request request) {
    String name = request.cursor().word();
    RuleCatalogue rules = RuleCatalogue.of(request.rules());
    Optional<FactUse> use =
        FactVocabulary.of(request.rules()).isDeclared(name)
            ? Optional.of(FactUse.ofDeclared(name, rules))
            : catalogue
                .find(name)
                .filter(fact -> !name.isEmpty())
                .map(fact -> FactUse.of(fact, rules));
    return use.map(FactUse::concludedBy).orElse(List.of()).stream()
        .map(rule -> locate(rule, request.rules()))
        .toList();
  }

  private Location locate(RuleDescription rule, RuleFolder rules) {
    Position start = new Position(rule.line() - 1, 0);
    return new Location(
        documents.uriOf(Path.of(rules.displayPath(rule.file()))), new Range(start, start));
  }
}
