package dev.drover.cli.common;

import dev.drover.model.DurationParser;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Reads the value of an option that counts in seconds, with or without a unit. */
public final class Seconds implements ITypeConverter<Integer> {
  @Override
  public Integer convert(String text) {
    if (text.matches("-\\d{1,9}")) {
      // Each command decides what a negative number means.
      return Integer.valueOf(text);
    }
    String problem = "found `" + text + "`, expected whole seconds, such as `90` or `2min`";
    return DurationParser.parseTyped(text)
        .filter(time -> time.getNano() == 0 && time.toSeconds() <= Integer.MAX_VALUE)
        .map(time -> (int) time.toSeconds())
        .orElseThrow(() -> new TypeConversionException(problem));
  }
}
