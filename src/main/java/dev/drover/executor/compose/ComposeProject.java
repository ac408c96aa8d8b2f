package dev.drover.executor.compose;

import dev.drover.executor.AgentCall;
import dev.drover.model.AgentId;
import dev.drover.model.config.ComposeParameters;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A Compose project as the resource's parameters describe it.
 *
 * @param runtime the program of the engine, such as {@code docker}
 * @param name the project's name, which is a label of its containers
 * @param folder the directory of the file and of relative paths; null if only a file is configured
 * @param file null if the engine must find the file in the directory
 * @param services the services to run and check; empty for all
 */
record ComposeProject(
    String runtime,
    String name,
    @Nullable Path folder,
    @Nullable Path file,
    List<String> services) {
  private static final Set<String> RUNTIMES = Set.of("docker", "podman");

  /** The names that Compose accepts. */
  private static final Pattern PROJECT_NAME = Pattern.compile("[a-z0-9][a-z0-9_-]*");

  private static final Pattern SERVICE_NAME = Pattern.compile("[A-Za-z0-9_][A-Za-z0-9._-]*");

  /**
   * Reads the parameters of a call.
   *
   * @throws IllegalArgumentException if they are invalid; the message is for people
   */
  static ComposeProject fromParameters(AgentCall call) {
    Map<String, String> parameters = call.parameters();
    for (String parameter : parameters.keySet()) {
      require(
          ComposeParameters.NAMES.contains(parameter),
          parameter,
          "one of " + ComposeParameters.NAMES);
    }
    String runtime = runtimeOf(call.agent(), parameters);
    require(RUNTIMES.contains(runtime), runtime, "`docker` or `podman` as `runtime`");
    String name = nameOf(call.resource(), call.agent(), parameters);
    require(
        PROJECT_NAME.matcher(name).matches(),
        name,
        "a project name of lower-case letters, digits, `-` and `_`; hint: set the parameter `project`");
    Path folder = parsePath(parameters, "project_directory");
    Path file = parsePath(parameters, "file");
    require(
        folder != null || file != null,
        call.agent().type(),
        "the parameter `project_directory` or `file`");
    return new ComposeProject(runtime, name, folder, file, parseServices(parameters));
  }

  /** Returns the engine of a resource's project. */
  static String runtimeOf(AgentId agent, Map<String, String> parameters) {
    return parameters.getOrDefault(
        "runtime", RUNTIMES.contains(agent.type()) ? agent.type() : "docker");
  }

  /** Returns the name of a resource's project. */
  static String nameOf(String resource, AgentId agent, Map<String, String> parameters) {
    return parameters.getOrDefault(
        "project",
        // Compose does not accept the name of an instance.
        RUNTIMES.contains(agent.type()) ? resource.replace(':', '-') : agent.type());
  }

  /** Checks whether this machine has the project's file or directory. */
  boolean isInstalled() {
    return Files.exists(requiredPath());
  }

  /** Returns the file or directory that a start needs on this machine. */
  Path requiredPath() {
    return Objects.requireNonNull(file != null ? file : folder);
  }

  private static @Nullable Path parsePath(Map<String, String> parameters, String parameter) {
    String text = parameters.get(parameter);
    if (text == null) {
      return null;
    }
    require(text.startsWith("/"), text, "an absolute path as `" + parameter + "`");
    return Path.of(text);
  }

  private static List<String> parseServices(Map<String, String> parameters) {
    List<String> services =
        List.of(parameters.getOrDefault("services", "").split("[\\s,]+")).stream()
            .filter(service -> !service.isEmpty())
            .toList();
    for (String service : services) {
      require(SERVICE_NAME.matcher(service).matches(), service, "service names as `services`");
    }
    return services;
  }

  private static void require(boolean isValid, String found, String expected) {
    if (!isValid) {
      throw new IllegalArgumentException("found `%s`, expected %s".formatted(found, expected));
    }
  }
}
