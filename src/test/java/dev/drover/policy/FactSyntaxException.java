package dev.drover.policy;

import dev.drover.format.InputException.InputProblem;
import dev.drover.format.SpellingSuggestion;
import java.util.Collection;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.ScalarNode;

/** Thrown for an error in a file of rule tests; the message contains its position. */
final class FactSyntaxException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private FactSyntaxException(InputProblem problem) {
    super(problem.toString());
  }

  static FactSyntaxException invalid(Node node, String expected) {
    return invalid(node, shown(node), expected, null);
  }

  /** Creates the exception for an unknown name, with the most similar known one. */
  static FactSyntaxException unknown(
      Node node, String word, String expected, Collection<String> known) {
    String suggestion =
        SpellingSuggestion.closest(word, known)
            .map(found -> "did you mean `" + found + "`?")
            .orElse(null);
    return invalid(node, word, expected, suggestion);
  }

  private static FactSyntaxException invalid(
      Node node, String found, String expected, @Nullable String maybe) {
    var mark = node.getStartMark();
    return new FactSyntaxException(
        new InputProblem(
            mark.getName(), mark.getLine() + 1, mark.getColumn() + 1, found, expected, maybe));
  }

  private static String shown(Node node) {
    return node instanceof ScalarNode scalar ? scalar.getValue() : "a " + node.getNodeId();
  }
}
