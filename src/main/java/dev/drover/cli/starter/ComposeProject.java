package dev.drover.cli.starter;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** A Compose project, which has the name of its directory. */
record ComposeProject(String name, String directory) implements Program {
  static final String PREFIX = "compose:";

  private static final String DEFAULT_PARENT = "/srv/";
  private static final Pattern FORM =
      Pattern.compile(PREFIX + "(/(?:[\\w./-]*/)?)?([a-z0-9][a-z0-9_-]*)/?");

  static ComposeProject parse(String option, String text) {
    Matcher parts = FORM.matcher(text);
    if (!parts.matches() || List.of("docker", "podman").contains(parts.group(2))) {
      throw OptionValues.invalid(
          option,
          text,
          "the absolute path of a project's directory, which is named after its service in lower case, such as compose:/srv/wiki");
    }
    String name = parts.group(2);
    return new ComposeProject(
        name, (parts.group(1) == null ? DEFAULT_PARENT : parts.group(1)) + name);
  }

  /** Tells the operator to leave the start of projects to the cluster. */
  static String describeHandingOver(List<ComposeProject> projects) {
    return "On every node, put a Compose file into %s, and run `docker compose down` there: Docker would restart a container that you started yourself."
        .formatted(
            projects.stream().map(ComposeProject::directory).collect(Collectors.joining(" and ")));
  }

  @Override
  public String agent() {
    return PREFIX + name;
  }
}
