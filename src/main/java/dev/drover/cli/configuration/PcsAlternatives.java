package dev.drover.cli.configuration;

import dev.drover.format.PackagedText;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Names what Drover has for the commands and options of {@code pcs} that it lacks. */
public final class PcsAlternatives {
  /**
   * The alternatives by a command, or by the beginning of a command and the option that it lacks.
   */
  static final Map<String, String> TABLE =
      PackagedText.readPairs(PcsAlternatives.class, "pcs-alternatives.tsv");

  private PcsAlternatives() {}

  /**
   * Returns an explanation if rejected arguments contain a command or option of {@code pcs} that
   * Drover lacks.
   */
  public static Optional<String> explain(String... arguments) {
    List<String> words = List.of(arguments);
    for (int length = Math.min(3, words.size()); length > 0; length--) {
      String command = String.join(" ", words.subList(0, length));
      if (TABLE.containsKey(command) && !command.contains(" --")) {
        return Optional.of(
            "`%s` is a command of `pcs`, not of Drover%nhint: use %s"
                .formatted(command, TABLE.get(command)));
      }
      for (String word : words.subList(length, words.size())) {
        String option = word.split("=", 2)[0];
        String alternative = TABLE.get(command + " " + option);
        if (alternative != null && option.startsWith("--")) {
          return Optional.of(
              "`%s` is an option of `pcs`, not of Drover%nhint: use %s"
                  .formatted(option, alternative));
        }
      }
    }
    return Optional.empty();
  }
}
