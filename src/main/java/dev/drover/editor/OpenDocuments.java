package dev.drover.editor;

import dev.drover.rules.source.InvalidRulesException;
import dev.drover.rules.source.RuleFolder;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/** Holds the rule files that are open in the editor. Their texts replace those on the disk. */
final class OpenDocuments {
  private final Map<String, Document> byUri = new ConcurrentHashMap<>();

  void put(Document document) {
    byUri.put(document.uri(), document);
  }

  void remove(String uri) {
    byUri.remove(uri);
  }

  Optional<Document> find(String uri) {
    return Optional.ofNullable(byUri.get(uri));
  }

  List<Document> all() {
    return List.copyOf(byUri.values());
  }

  /** Returns the address of a file, in the editor's spelling if the file is open. */
  String uriOf(Path file) {
    Path absolute = file.toAbsolutePath().normalize();
    return all().stream()
        .filter(document -> document.path().equals(absolute))
        .map(Document::uri)
        .findFirst()
        .orElseGet(() -> absolute.toUri().toString());
  }

  /** Returns the rules that run with a document, or only its own if the others cannot be read. */
  RuleFolder rulesAround(Document document) {
    RuleFolder alone = new RuleFolder(document.path(), List.of(document.toRuleFile()));
    List<Document> neighbours =
        all().stream().filter(other -> other.folder().equals(document.folder())).toList();
    try {
      return document
          .folder()
          .map(folder -> RuleFolder.readAccepted(folder, textsByName(neighbours)))
          .orElse(alone);
    } catch (InvalidRulesException reportedAsDiagnostic) {
      return alone;
    }
  }

  /** Returns the texts of documents by their paths below their directory of rules. */
  static Map<String, String> textsByName(Collection<Document> documents) {
    return documents.stream()
        .collect(
            Collectors.toMap(
                document -> document.toRuleFile().name(), Document::text, (one, other) -> one));
  }
}
