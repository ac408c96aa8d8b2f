package dev.drover.rules.source;

import dev.drover.model.fact.Tasks;
import dev.drover.model.task.Task;
import dev.drover.model.task.TaskRange;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Replaces the constants of {@link Tasks} by their texts. A rule then has the same fingerprint and
 * the same compiled form in both spellings, and Drools can index its conditions.
 */
public final class TaskConstants {
  private static final String PREFIX = Tasks.class.getSimpleName() + ".";
  private static final Pattern CONSTANT =
      Pattern.compile("(?<![\\w$.])" + Pattern.quote(PREFIX) + "([A-Z_]+)(?![\\w$])");
  private static final Map<String, Task> BY_NAME =
      TaskRange.ANY.tasks().stream()
          .collect(Collectors.toUnmodifiableMap(Task::name, task -> task));

  private TaskConstants() {}

  /** Returns how a rule names a task, such as {@code Tasks.START}. */
  public static String nameOf(Task task) {
    return PREFIX + task.name();
  }

  /** Returns the text of rules with a literal in place of each constant, at the same offset. */
  public static String inline(String text) {
    if (!text.contains(PREFIX)) {
      return text;
    }
    StringBuilder inlined = new StringBuilder(text);
    Matcher constant = CONSTANT.matcher(new RuleSourceText(text).code());
    while (constant.find()) {
      Task task = BY_NAME.get(constant.group(1));
      if (task != null) {
        String literal = '"' + task.text() + '"';
        String padding = " ".repeat(constant.group().length() - literal.length());
        inlined.replace(constant.start(), constant.end(), literal + padding);
      }
    }
    return inlined.toString();
  }
}
