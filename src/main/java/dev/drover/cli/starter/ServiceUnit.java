package dev.drover.cli.starter;

import dev.drover.cli.common.UsageException;
import dev.drover.format.ShellCommand;
import java.util.Collections;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A systemd service or timer.
 *
 * @param name the name without {@code .service} or {@code .timer}
 */
record ServiceUnit(String name, boolean isTimer) implements Program {
  private static final String TIMER = ".timer";
  private static final Pattern NAME =
      Pattern.compile("\\w[\\w.\\\\-]{0,120}(@[\\w.:\\\\-]{1,120})?");
  private static final Pattern OTHER_TYPE =
      Pattern.compile(
          ".*\\.(service|target|socket|timer|path|mount|automount|swap|device|slice|scope)");
  private static final Pattern YAML_FILE = Pattern.compile("(?i).*\\.ya?ml");

  /** Reads the name of a service. */
  static ServiceUnit parse(String option, String text) {
    return new ServiceUnit(check(option, text, text.replaceFirst("\\.service$", "")), false);
  }

  /** Reads the name of a service, or of a timer with its suffix. */
  static ServiceUnit parseServiceOrTimer(String option, String text) {
    return text.endsWith(TIMER)
        ? new ServiceUnit(check(option, text, text.replaceFirst("\\.timer$", "")), true)
        : parse(option, text);
  }

  private static String check(String option, String text, String name) {
    if (YAML_FILE.matcher(name).matches()) {
      throw OptionValues.invalid(
          option,
          text,
          "the name of a systemd service, and no YAML file\nhint: `config init service` takes a Compose project by its directory, as in `--unit compose:/srv/wiki`");
    }
    if (!NAME.matcher(name).matches() || OTHER_TYPE.matcher(name).matches()) {
      throw OptionValues.invalid(option, text, "the name of a systemd service, such as nginx");
    }
    return name;
  }

  static void requireDistinct(List<ServiceUnit> units) {
    for (ServiceUnit unit : units) {
      if (Collections.frequency(units, unit) > 1) {
        throw new UsageException(
            "found the unit `%s` twice, expected a separate unit for each role"
                .formatted(unit.name));
      }
    }
  }

  /** Tells the operator to leave the start of units to the cluster. */
  static String describeHandingOver(List<ServiceUnit> units) {
    return units.stream()
        .map(unit -> ShellCommand.quote(unit.isTimer ? unit.name + TIMER : unit.name))
        .collect(
            Collectors.joining(
                " ", "On every node, leave the start to Drover: systemctl stop ", ""));
  }

  @Override
  public String agent() {
    if (isTimer) {
      return "systemd:" + name + TIMER;
    }
    return "systemd:" + name + (name.contains(".") ? ".service" : "");
  }
}
