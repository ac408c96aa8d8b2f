package dev.drover.model.fact;

import dev.drover.model.contract.InputFact;
import dev.drover.model.contract.Stage;

/**
 * The last value of a transient node attribute. The fact remains after the attribute was erased,
 * for example when its node was fenced. At most 64 attributes of each node have this fact. Secrets,
 * names or values of more than 128 characters, and internal attributes such as fail counts and
 * {@code shutdown} have none.
 *
 * @param node the node's id
 * @param name the attribute's name
 * @param value its last value
 * @param changedAt when it got this value, in seconds since 1970; writing the same value again does
 *     not count
 * @param age the number of seconds since the attribute got this value
 * @param erasedAt when it was erased or its node was lost, in seconds since 1970; 0 if it is still
 *     valid
 * @param lastPositiveNumber the whole part of the last of its values that was at least 1; 0 if none
 *     was
 */
@InputFact(from = Stage.ASSESS)
public record LastNodeAttribute(
    String node,
    String name,
    String value,
    long changedAt,
    long age,
    long erasedAt,
    long lastPositiveNumber) {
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

  /** Whether the node no longer has the attribute, or is lost. */
  public boolean isErased() {
    return erasedAt > 0;
  }

  /** The age at which the value was erased or its node was lost; otherwise its present age. */
  public long ageWhenLastValid() {
    return isErased() ? erasedAt - changedAt : age;
  }
}
