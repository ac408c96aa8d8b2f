package dev.drover.editor;

import java.util.Locale;
import org.eclipse.lsp4j.CompletionItem;
import org.eclipse.lsp4j.CompletionItemKind;
import org.eclipse.lsp4j.Hover;
import org.eclipse.lsp4j.MarkupContent;
import org.eclipse.lsp4j.MarkupKind;
import org.eclipse.lsp4j.Range;
import org.eclipse.lsp4j.TextEdit;
import org.eclipse.lsp4j.jsonrpc.messages.Either;

/**
 * A name that a rule can use.
 *
 * @param insertion what a completion writes, such as {@code id()} for the field {@code id}
 * @param signature its type, or its parameters
 * @param description plain text; empty if the name says all
 */
record Symbol(
    String name, String insertion, CompletionItemKind kind, String signature, String description) {

  /** Returns the symbol with a text before it, such as the name of its class. */
  Symbol withPrefix(String prefix) {
    return new Symbol(prefix + name, prefix + insertion, kind, signature, description);
  }

  /**
   * Returns the symbol as a completion.
   *
   * @param typed the beginning of the name, which the completion replaces
   * @param rank its place in the list of completions
   */
  CompletionItem toCompletion(Range typed, int rank) {
    CompletionItem item = new CompletionItem(name);
    item.setKind(kind);
    item.setDetail(signature);
    item.setDocumentation(description);
    item.setSortText(String.format(Locale.ROOT, "%04d", rank));
    item.setTextEdit(Either.forLeft(new TextEdit(typed, insertion)));
    return item;
  }

  Hover toHover() {
    String text = (signature + "\n\n" + description).strip();
    return new Hover(new MarkupContent(MarkupKind.PLAINTEXT, text));
  }
}
