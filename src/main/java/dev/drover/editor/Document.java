package dev.drover.editor;

import dev.drover.rules.source.RuleFolder;
import dev.drover.rules.source.RuleFolder.RuleFile;
import dev.drover.rules.source.RuleSourceText;
import java.net.URI;
import java.nio.file.Path;
import java.util.Optional;
import org.eclipse.lsp4j.Position;

/**
 * A rule file that is open in the editor.
 *
 * @param uri its address, as the editor writes it
 * @param text its text in the editor, with a line feed between the lines
 */
record Document(String uri, Path path, int version, String text) {
  /** Creates a document; empty if the address is not that of a local rule file. */
  static Optional<Document> of(String uri, int version, String text) {
    if (!uri.startsWith("file:") || !uri.endsWith(".drl")) {
      return Optional.empty();
    }
    try {
      Path path = Path.of(URI.create(URI.create(uri).toASCIIString())).normalize();
      return Optional.of(new Document(uri, path, version, text.replace("\r\n", "\n")));
    } catch (IllegalArgumentException notLocal) {
      return Optional.empty();
    }
  }

  /** Returns the name of its directory, which should be a stage. */
  String stage() {
    return String.valueOf(path.resolveSibling("").getFileName());
  }

  /** Returns the policy or copy of the rules that it belongs to; empty if it is in no stage. */
  Optional<Path> folder() {
    return RuleFolder.isStage(stage())
        ? Optional.of(path.resolveSibling("..").normalize())
        : Optional.empty();
  }

  RuleFile toRuleFile() {
    return new RuleFile(stage(), stage() + "/" + path.getFileName(), path.toString(), text);
  }

  /** Returns the offset of a position. One beyond the end of its line means that end. */
  int offsetOf(Position position) {
    int start = new RuleSourceText(text).offset(position.getLine() + 1);
    int end = text.indexOf('\n', start);
    int length = (end < 0 ? text.length() : end) - start;
    return start + Math.min(Math.max(0, position.getCharacter()), length);
  }

  Position positionOf(int offset) {
    RuleSourceText source = new RuleSourceText(text);
    return new Position(source.line(offset) - 1, source.column(offset) - 1);
  }
}
