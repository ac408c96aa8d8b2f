package dev.drover.model.status;

/**
 * The name of a primitive or of one of its instances, such as {@code web:0}.
 *
 * @param number the digits as they were written; empty if the name has none
 */
public record InstanceName(String primitive, String number) {
  /** Splits a name at the colon before its number. */
  public static InstanceName parse(String name) {
    int colon = name.lastIndexOf(':');
    String number = colon < 1 ? "" : name.substring(colon + 1);
    return !number.isEmpty() && number.chars().allMatch(Character::isDigit)
        ? new InstanceName(name.substring(0, colon), number)
        : new InstanceName(name, "");
  }

  /** Returns {@code web} for {@code web:0}. A name without an instance number is not changed. */
  public static String primitiveOf(String name) {
    return parse(name).primitive;
  }

  /** Returns the name of an instance, as facts and histories contain it. */
  public static String of(String resource, int number) {
    return resource + ":" + number;
  }

  @Override
  public String toString() {
    return number.isEmpty() ? primitive : primitive + ":" + number;
  }
}
