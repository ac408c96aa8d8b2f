package dev.drover.executor.systemd;

import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A command of a service, such as its {@code ExecStart}.
 *
 * @param words the command line, in which variables are not replaced yet
 * @param startedAt microseconds since the boot; 0 if it has not run since systemd read its units
 * @param exitCode 0 unless the command has ended
 */
record UnitCommand(
    String path, List<String> words, boolean ignoresFailure, long startedAt, int exitCode) {
  private static final Pattern WHOLE_VARIABLE = Pattern.compile("\\$(\\w+)");
  private static final Pattern INNER_VARIABLE = Pattern.compile("\\$\\$|\\$\\{(\\w+)}");
  private static final Pattern WORD_OF_VALUE = Pattern.compile("(?:\"[^\"]*\"|'[^']*'|\\S)++");

  /** The positions of the fields in the structure that describes a command. */
  private static final int PATH = 0;

  private static final int ARGUMENTS = 1;
  private static final int IGNORES_FAILURE = 2;
  private static final int STARTED_AT = 4;
  private static final int EXIT_STATUS = 9;

  static UnitCommand of(Object[] fields) {
    return new UnitCommand(
        String.valueOf(fields[PATH]),
        ServiceState.elements(fields[ARGUMENTS]).map(String::valueOf).toList(),
        Boolean.TRUE.equals(fields[IGNORES_FAILURE]),
        ((Number) fields[STARTED_AT]).longValue(),
        ((Number) fields[EXIT_STATUS]).intValue());
  }

  boolean hasRun() {
    return startedAt > 0 || exitCode != 0;
  }

  /** Returns the words with spaces between them. */
  String line() {
    return String.join(" ", words);
  }

  /**
   * Returns the program and its arguments, with variables replaced as {@code systemd.service(5)}
   * describes it.
   *
   * @param areVariablesComplete if false, an unknown variable stays as it is
   */
  List<String> expand(Map<String, String> variables, boolean areVariablesComplete) {
    Stream<String> arguments =
        words.stream().skip(1).flatMap(word -> expand(word, variables, areVariablesComplete));
    return Stream.concat(Stream.of(path), arguments).toList();
  }

  private static Stream<String> expand(
      String word, Map<String, String> variables, boolean areVariablesComplete) {
    Matcher whole = WHOLE_VARIABLE.matcher(word);
    if (whole.matches()) {
      String value = variables.getOrDefault(whole.group(1), areVariablesComplete ? "" : word);
      return WORD_OF_VALUE
          .matcher(value)
          .results()
          .map(part -> part.group().replaceAll("[\"']", ""));
    }
    return Stream.of(
        INNER_VARIABLE
            .matcher(word)
            .replaceAll(found -> {
              String unknown = areVariablesComplete ? "" : found.group();
              return Matcher.quoteReplacement(
                  found.group(1) == null ? "$" : variables.getOrDefault(found.group(1), unknown));
            }));
  }
}
