package dev.drover.rules;

import java.lang.reflect.Method;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Shows one test of a condition to its author: its text, and the values that it reads. */
final class TestText {
  private static final String NUMBER_GUARD =
      "[\\w.]*\\.isComparable\\(((?:[^()]|\\((?:[^()]|\\([^()]*\\))*\\))*)\\)";

  /** A field or variable, or a call with no argument or one text. */
  private static final Pattern STEP = Pattern.compile("([$\\w]+)(?:\\((?:\"([^\"]*)\")?\\))?");

  /** A text, which is skipped, or some steps that are joined by dots. */
  private static final Pattern PATH =
      Pattern.compile("\"(?:[^\"\\\\]|\\\\.)*\"|%1$s(?:\\.%1$s)*".formatted(STEP.pattern()));

  private TestText() {}

  /** Removes what the compiler has added to a test. */
  static String asWritten(String compiled) {
    String text =
        compiled
            .replaceAll(NUMBER_GUARD + " && ", "")
            .replaceAll(NUMBER_GUARD, "$1 is a number")
            .replaceAll("(\\$\\w+) == \\1 && ", "")
            .replaceAll(
                "![\\w.]*TextPattern\\.matches\\(([^,]+), (\"[^\"]*\")\\)", "$1 not matches $2")
            .replaceAll("[\\w.]*TextPattern\\.matches\\(([^,]+), (\"[^\"]*\")\\)", "$1 matches $2")
            .strip();
    return text.matches("\\((?:[^()]|\\([^()]*\\))*\\)")
        ? text.substring(1, text.length() - 1)
        : text;
  }

  /** Returns the values of the fields, variables and simple calls in a test, by their text. */
  static Map<String, @Nullable Object> readValues(
      String test, Object fact, Map<String, @Nullable Object> variables) {
    Map<String, @Nullable Object> values = new LinkedHashMap<>();
    PATH.matcher(test)
        .results()
        .map(MatchResult::group)
        .filter(path -> !path.startsWith("\""))
        .forEach(path -> follow(path, fact, variables, values));
    return values;
  }

  /** Adds the value of the longest beginning of a path that can be read. */
  private static void follow(
      String path,
      Object fact,
      Map<String, @Nullable Object> variables,
      Map<String, @Nullable Object> values) {
    Object value = fact;
    int end = 0;
    for (MatchResult step : STEP.matcher(path).results().toList()) {
      if (step.start() == 0 && variables.containsKey(step.group())) {
        value = variables.get(step.group());
      } else if (!step.group().equals("this")) {
        Optional<Method> accessor = findAccessor(value, step);
        if (accessor.isEmpty()) {
          break;
        }
        try {
          value =
              step.group(2) == null
                  ? accessor.get().invoke(value)
                  : accessor.get().invoke(value, step.group(2));
        } catch (ReflectiveOperationException excludedByAnotherTest) {
          break;
        }
      }
      end = step.end();
    }
    if (end > 0 && !(fact instanceof Record && fact.equals(value))) {
      values.put(path.substring(0, end), value);
    }
  }

  /** Only the methods of facts are called, because they have no effects. */
  private static Optional<Method> findAccessor(@Nullable Object owner, MatchResult step) {
    if (!(owner instanceof Record)) {
      return Optional.empty();
    }
    return Stream.of(owner.getClass().getMethods())
        .filter(method -> method.getDeclaringClass() != Object.class)
        .filter(method -> method.getName().equals(step.group(1)))
        .filter(method ->
            step.group(2) == null
                ? method.getParameterCount() == 0
                : method.getParameterCount() == 1 && method.getParameterTypes()[0] == String.class)
        .findFirst();
  }
}
