package dev.drover.model;

import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Tells the checks that a monitor runs from those that run as examinations. */
public final class CheckOptions {
  public static final String PREFIX = "drover-check.";
  public static final String AFFECTS = "affects";

  private CheckOptions() {}

  /** Whether a check with these settings is an examination. */
  public static boolean isExamination(Function<String, @Nullable String> settings) {
    return settings.apply(AFFECTS) != null || "Stopped".equals(settings.apply("role"));
  }

  /** Whether one of a resource's options belongs to a check that its monitor runs. */
  public static boolean belongsToMonitor(String option, Map<String, String> options) {
    if (!option.startsWith(PREFIX)) {
      return false;
    }
    String check = option.substring(0, option.indexOf('.', PREFIX.length()) + 1);
    return !isExamination(key -> options.get(check + key));
  }
}
