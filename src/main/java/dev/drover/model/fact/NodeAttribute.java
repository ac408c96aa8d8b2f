package dev.drover.model.fact;

import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.Stage;
import java.util.List;

/**
 * The value of a node attribute. A transient value replaces a permanent one of the same name.
 *
 * @param node the node's id
 * @param name the attribute's name
 * @param value its value
 */
@InputFact(from = Stage.ASSESS)
public record NodeAttribute(String node, String name, String value) {
  /** The value as a whole number; 0 if it is not a number. */
  public long number() {
    return ValueParser.parseLong(value, 0);
  }

  /** Whether the value is any spelling of "true". */
  public boolean isTrue() {
    return ValueParser.isTrue(value);
  }

  /** Whether the value is a list, separated by spaces, that contains a word. */
  public boolean lists(String word) {
    return List.of(value.split(" ")).contains(word);
  }

  /** Whether the value is a number above 0, such as the time of a request. */
  public boolean isPositive() {
    return number() > 0;
  }
}
