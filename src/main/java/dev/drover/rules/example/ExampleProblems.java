package dev.drover.rules.example;

import dev.drover.format.InputException;
import dev.drover.format.InputException.InputProblem;
import dev.drover.format.SpellingSuggestion;
import dev.drover.format.yaml.YamlNode;
import dev.drover.format.yaml.YamlNode.TextPosition;
import java.util.Collection;
import org.jspecify.annotations.Nullable;

/** Creates the exceptions for mistakes in one file of examples. */
record ExampleProblems(String file) {
  InputException invalid(YamlNode node, String expected) {
    return invalid(node.position(), node.displayText(), expected, null);
  }

  InputException invalid(
      TextPosition position, CharSequence found, String expected, @Nullable String suggestion) {
    return new InputException(
        new InputProblem(file, position.line(), position.column(), found, expected, suggestion));
  }

  /** Creates the exception for an unknown name, with the most similar known one. */
  InputException unknown(
      TextPosition position, String word, String expected, Collection<String> known) {
    return invalid(position, word, expected, SpellingSuggestion.hint(word, known));
  }
}
