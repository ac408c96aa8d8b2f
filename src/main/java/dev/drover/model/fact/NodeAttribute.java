package dev.drover.model.fact;

import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.Stage;
import java.util.List;

/**
 * The value of a node attribute. A transient value replaces a permanent one of the same name.
 * Transient values vanish when their node is lost; {@link LastNodeAttribute} keeps them.
 *
 * @param node the node's id
 * @param name the attribute's name
 * @param value its value
 */
@InputFact(from = Stage.ASSESS)
public record NodeAttribute(String node, String name, String value) {
  /**
   * The value as a number with its fraction, such as 99.5. If it is not a number, no comparison
   * with it is true.
   */
  public double decimal() {
    return ValueParser.parseDecimal(value);
  }

  /** The whole part of the value, such as 99 of 99.5; 0 if it is not a number. */
  public long number() {
    return ValueParser.parseWholePart(value, 0);
  }

  /** Whether the value is any spelling of "true". */
  public boolean isTrue() {
    return ValueParser.isTrue(value);
  }

  /** Whether the given word is among the space-separated words of the value. */
  public boolean lists(String word) {
    return List.of(value.split(" ")).contains(word);
  }

  /** Whether the value is a number above 0. */
  public boolean isPositive() {
    return decimal() > 0;
  }
}
