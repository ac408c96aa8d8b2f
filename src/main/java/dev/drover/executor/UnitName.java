package dev.drover.executor;

import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Completes and checks the names of systemd units. */
public final class UnitName {
  /** The unit types that can be resources. A name with another suffix belongs to a service. */
  private static final List<String> UNIT_TYPES =
      List.of(".service", ".socket", ".mount", ".automount", ".swap", ".timer", ".path", ".target");

  /** The characters that systemd accepts; {@code \x2d} is an escaped character. */
  private static final Pattern VALID_NAME = Pattern.compile("[A-Za-z0-9:_.\\\\@-]{1,255}");

  private UnitName() {}

  /** Adds {@code .service} to a name without a unit type. */
  public static String complete(String configuredName) {
    return UNIT_TYPES.stream().anyMatch(configuredName::endsWith)
        ? configuredName
        : configuredName + ".service";
  }

  /** Whether a name is that of a timer. */
  public static boolean isTimer(String unit) {
    return unit.endsWith(".timer");
  }

  /** Returns why a full name is invalid, or null if it is valid. */
  public static @Nullable String findProblem(String unit) {
    if (!VALID_NAME.matcher(unit).matches()) {
      return "`%s` is not a valid unit name: expected letters, digits and `:_.\\@-`, at most 255"
          .formatted(unit);
    }
    int dot = unit.lastIndexOf('.');
    if (unit.startsWith("@") || dot == 0) {
      return "`%s` is not a valid unit name: expected a name before the `%s`"
          .formatted(unit, unit.substring(0, 1));
    }
    if (unit.charAt(dot - 1) == '@') {
      return "`%s` is a template, expected an instance of it; hint: did you mean `%sNAME`?"
          .formatted(unit, unit.substring(0, dot));
    }
    return null;
  }
}
