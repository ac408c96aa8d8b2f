package dev.drover.model;

import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Tells the checks that a monitor runs from those that run as examinations. */
public final class CheckOptions {
  public static final String PREFIX = "drover-check.";
  public static final String AFFECTS = "affects";
  public static final String ON_FAIL = "on-fail";

  /** The value of {@link #ON_FAIL} with which a check fails no monitor. */
  public static final String REPORT = "report";

  private CheckOptions() {}

  /** Whether a check with these settings is an examination. */
  public static boolean isExamination(Function<String, @Nullable String> settings) {
    return settings.apply(AFFECTS) != null || "Stopped".equals(settings.apply("role"));
  }

  /** Whether one of a resource's options belongs to a check that its monitor runs. */
  public static boolean belongsToMonitor(String option, Map<String, String> options) {
    return option.startsWith(PREFIX) && !isExamination(settingsBeside(option, options));
  }

  /** Whether one of a resource's options belongs to a check that can fail its monitor. */
  public static boolean canFailMonitor(String option, Map<String, String> options) {
    return belongsToMonitor(option, options)
        && !REPORT.equals(settingsBeside(option, options).apply(ON_FAIL));
  }

  private static Function<String, @Nullable String> settingsBeside(
      String option, Map<String, String> options) {
    String check = option.substring(0, option.indexOf('.', PREFIX.length()) + 1);
    return key -> options.get(check + key);
  }
}
