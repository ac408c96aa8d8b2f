package dev.drover.rules.migration;

import java.util.Comparator;
import java.util.regex.Pattern;

/**
 * Describes a place where a user's files have a name of an earlier release.
 *
 * @param file the path below the directory of the rules
 * @param line the line, from 1
 * @param column the column, from 1
 * @param found the name in the file
 * @param expected what new rules have instead; it completes "expected …"
 * @param change what the migration has done, such as "replaced `Weight` by `NodeScore`"
 */
public record RuleEdit(
    String file, int line, int column, String found, String expected, String change) {
  static RuleEdit renaming(String file, int line, int column, String former, String current) {
    return new RuleEdit(
        file,
        line,
        column,
        former,
        "its current name `%s`".formatted(current),
        "replaced `%s` by `%s`".formatted(former, current));
  }

  /** Corrects the column, which earlier edits of the same line may have shifted. */
  RuleEdit locateIn(String originalText) {
    String original = originalText.lines().skip(line - 1L).findFirst().orElse("");
    int located =
        Pattern.compile("(?<![\\w$])" + Pattern.quote(found) + "(?!\\w)")
            .matcher(original)
            .results()
            .map(occurrence -> occurrence.start() + 1)
            .min(Comparator.comparingInt(each -> Math.abs(each - column)))
            .orElse(column);
    return new RuleEdit(file, line, located, found, expected, change);
  }
}
