package dev.drover.cli.common;

import dev.drover.format.SpellingSuggestion;
import java.util.Collection;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;

/** Creates usage errors for unknown words, with the closest known word as a suggestion. */
public final class UnknownWordErrors {
  private UnknownWordErrors() {}

  /**
   * Creates a usage error.
   *
   * @param expected what the word should name, such as {@code a stage}
   */
  public static ParameterException create(
      CommandSpec spec, String word, String expected, Collection<String> known) {
    String suggestion = SpellingSuggestion.hintLine(word, known);
    return new ParameterException(
        spec.commandLine(), "found `" + word + "`, expected " + expected + suggestion);
  }
}
