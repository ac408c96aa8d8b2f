package dev.drover.simulator.exploration;

import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * A rule or setting in which two compared sides differ.
 *
 * @param name the name of a rule, or the lines of {@code config diff} for a setting
 * @param position the file and line of a rule; null for a setting
 */
public record Cause(Kind kind, String name, @Nullable String position) {
  /** What was changed. */
  public enum Kind {
    ADDED_RULE,
    EDITED_RULE,
    REMOVED_RULE,
    SETTING;

    /** Returns the name in JSON. */
    public String label() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
  }

  public String description() {
    return switch (kind) {
      case ADDED_RULE -> "the new rule \"%s\" (%s)".formatted(name, position);
      case EDITED_RULE -> "the edited rule \"%s\" (%s)".formatted(name, position);
      case REMOVED_RULE -> "the missing rule \"%s\" (%s)".formatted(name, position);
      case SETTING -> "the setting `%s`".formatted(name);
    };
  }
}
