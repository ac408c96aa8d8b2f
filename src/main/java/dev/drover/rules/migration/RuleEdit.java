package dev.drover.rules.migration;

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
}
