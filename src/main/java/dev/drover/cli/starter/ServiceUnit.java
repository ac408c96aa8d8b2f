package dev.drover.cli.starter;

import dev.drover.cli.common.UsageException;
import dev.drover.format.ShellCommand;
import java.util.Collections;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A systemd service.
 *
 * @param name the name without {@code .service}
 */
record ServiceUnit(String name) {
  private static final Pattern NAME =
      Pattern.compile("\\w[\\w.\\\\-]{0,120}(@[\\w.:\\\\-]{1,120})?");
  private static final Pattern OTHER_TYPE =
      Pattern.compile(
          ".*\\.(service|target|socket|timer|path|mount|automount|swap|device|slice|scope)");

  /** Matches the names that the templates use themselves, and those that no resource can have. */
  private static final Pattern UNAVAILABLE_NAME =
      Pattern.compile("service|disk|address|proxies|fence\\d*-.*|\\d.*");

  static ServiceUnit parse(String option, String text) {
    String name = text.replaceFirst("\\.service$", "");
    if (!NAME.matcher(name).matches() || OTHER_TYPE.matcher(name).matches()) {
      throw OptionValues.invalid(option, text, "the name of a systemd service, such as nginx");
    }
    return new ServiceUnit(name);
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
        .map(unit -> ShellCommand.quote(unit.name))
        .collect(
            Collectors.joining(
                " ", "On every node, leave the start to Drover: systemctl stop ", ""));
  }

  String agent() {
    return "systemd:" + name + (name.contains(".") ? ".service" : "");
  }

  String resourceName() {
    String plain = name.replaceAll("[^\\w.-]", "-");
    return UNAVAILABLE_NAME.matcher(plain).matches() ? "unit-" + plain : plain;
  }
}
