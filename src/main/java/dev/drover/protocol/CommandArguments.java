package dev.drover.protocol;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The arguments of a command as they are sent: text by name. */
public record CommandArguments(Map<String, String> values) {
  static final CommandArguments NONE = new CommandArguments(Map.of());

  /** Adds an argument, unless its value is null. */
  CommandArguments with(String name, @Nullable Object value) {
    if (value == null) {
      return this;
    }
    Map<String, String> extended = new LinkedHashMap<>(values);
    extended.put(name, value.toString());
    return new CommandArguments(extended);
  }

  /** Adds an argument whose presence is all that counts. */
  CommandArguments withFlag(String name, boolean isSet) {
    return with(name, isSet ? "yes" : null);
  }

  /** Returns an argument; null if it is not given. */
  public @Nullable String get(String name) {
    return values.get(name);
  }

  /**
   * Returns an argument that must be given.
   *
   * @throws IllegalArgumentException if it is not
   */
  public String require(String name) {
    return requireGiven(values.get(name), name);
  }

  public static String requireGiven(@Nullable String value, String name) {
    if (value == null) {
      throw new IllegalArgumentException("missing argument `" + name + "`");
    }
    return value;
  }

  List<String> lines(String name) {
    return values.getOrDefault(name, "").lines().toList();
  }

  long requireNumber(String name) {
    String value = require(name);
    if (!value.matches("\\d{1,18}")) {
      throw new IllegalArgumentException(
          "the argument `%s` is `%s`: expected a number".formatted(name, value));
    }
    return Long.parseLong(value);
  }

  public boolean has(String name) {
    return values.containsKey(name);
  }

  /**
   * Returns the log index that the operator expects what is changed to have; -1 for any.
   *
   * @throws IllegalArgumentException if it is not a number
   */
  public long expectedIndex() {
    String expected = values.getOrDefault("expected", "-1");
    if (!expected.matches("-1|\\d{1,18}")) {
      throw new IllegalArgumentException("the index `" + expected + "`: expected a number");
    }
    return Long.parseLong(expected);
  }
}
