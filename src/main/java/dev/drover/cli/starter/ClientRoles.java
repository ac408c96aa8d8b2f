package dev.drover.cli.starter;

import dev.drover.cli.common.UsageException;
import java.util.ArrayList;
import java.util.List;

/** The roles of a chain's client, each of which is a systemd service or a Compose project. */
final class ClientRoles {
  private final TemplateValues values;
  private final List<ServiceUnit> units = new ArrayList<>();
  private final List<ComposeProject> projects = new ArrayList<>();

  ClientRoles(TemplateValues values) {
    this.values = values;
  }

  /** Reads an option, and sets the values {@code agent} and {@code directory} with a prefix. */
  void add(String option, String text, String prefix) {
    if (!text.startsWith(ComposeProject.PREFIX)) {
      ServiceUnit unit = ServiceUnit.parse(option, text);
      units.add(unit);
      ServiceUnit.requireDistinct(units);
      values.put(prefix + "agent", unit.agent());
      return;
    }
    ComposeProject project = ComposeProject.parse(option, text);
    if (projects.stream().anyMatch(other -> other.name().equals(project.name()))) {
      throw new UsageException(
          "found the project `%s` twice, expected a separate project for each role"
              .formatted(project.name()));
    }
    projects.add(project);
    values.put(prefix + "agent", project.agent()).put(prefix + "directory", project.directory());
  }

  /** Tells the operator to leave the start of all roles to the cluster. */
  List<String> describePreparations() {
    List<String> steps = new ArrayList<>();
    if (!units.isEmpty()) {
      steps.add(ServiceUnit.describeHandingOver(units));
    }
    if (!projects.isEmpty()) {
      steps.add(ComposeProject.describeHandingOver(projects));
    }
    return steps;
  }
}
