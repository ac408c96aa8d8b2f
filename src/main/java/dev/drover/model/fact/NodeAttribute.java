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
  /** The value as a whole number; 0 for any other value, including a fraction such as 1.5. */
  public long number() {
    return ValueParser.parseLong(value, 0);
  }

  /** Whether the value is any spelling of "true". */
  public boolean isTrue() {
    return ValueParser.isTrue(value);
  }

  /** Whether the given word is among the space-separated words of the value. */
  public boolean lists(String word) {
    return List.of(value.split(" ")).contains(word);
  }

  /** Whether the value is a whole number above 0. */
  public boolean isPositive() {
    return number() > 0;
  }
}
