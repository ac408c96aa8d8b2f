package dev.drover.cli.starter;

import dev.drover.cli.common.UsageException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The roles of a chain's client, each of which is a systemd service or a Compose project. */
final class ClientRoles {
  private static final String COMPOSE = "compose:";
  private static final String DEFAULT_PARENT = "/srv/";

  /** Compose names a project after its directory. */
  private static final Pattern PROJECT =
      Pattern.compile(COMPOSE + "(/(?:[\\w./-]*/)?)?([a-z0-9][a-z0-9_-]*)/?");

  private final TemplateValues values;
  private final List<ServiceUnit> units = new ArrayList<>();
  private final Set<String> projects = new HashSet<>();
  private final List<String> directories = new ArrayList<>();

  ClientRoles(TemplateValues values) {
    this.values = values;
  }

  /** Reads an option, and sets the values {@code agent} and {@code directory} with a prefix. */
  void add(String option, String text, String prefix) {
    if (!text.startsWith(COMPOSE)) {
      ServiceUnit unit = ServiceUnit.parse(option, text);
      units.add(unit);
      ServiceUnit.requireDistinct(units);
      values.put(prefix + "agent", unit.agent());
      return;
    }
    Matcher project = PROJECT.matcher(text);
    if (!project.matches() || List.of("docker", "podman").contains(project.group(2))) {
      throw OptionValues.invalid(
          option,
          text,
          "a project's directory that is named after its role in lower case, such as compose:/srv/validator");
    }
    String name = project.group(2);
    if (!projects.add(name)) {
      throw new UsageException(
          "found the project `%s` twice, expected a separate project for each role"
              .formatted(name));
    }
    String directory = (project.group(1) == null ? DEFAULT_PARENT : project.group(1)) + name;
    directories.add(directory);
    values.put(prefix + "agent", COMPOSE + name).put(prefix + "directory", directory);
  }

  /** Tells the operator to leave the start of all roles to the cluster. */
  List<String> describePreparations() {
    List<String> steps = new ArrayList<>();
    if (!units.isEmpty()) {
      steps.add(ServiceUnit.describeHandingOver(units));
    }
    if (!directories.isEmpty()) {
      steps.add(
          "On every node, put a Compose file into %s, and run `docker compose down` there: Docker would restart a container that you started yourself."
              .formatted(String.join(" and ", directories)));
    }
    return steps;
  }
}
