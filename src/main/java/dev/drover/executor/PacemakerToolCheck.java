package dev.drover.executor;

import dev.drover.executor.tools.AgentTools;
import dev.drover.executor.tools.SystemToolLinks;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Rejects resource agents that call Pacemaker tools for which Drover has no replacement, before
 * they start anything. Without an answer, an agent may take its node for the first one, and delete
 * data.
 */
public final class PacemakerToolCheck {
  /** Ten times the size of the largest common agents. */
  private static final int MAX_AGENT_BYTES = 1024 * 1024;

  /** The arguments of {@code cibadmin} that change Pacemaker's configuration. */
  private static final String CONFIGURATION_CHANGE =
      "\\b[^\\n|;&)]*?[\\s'\"](?:-[CDEMPR]\\b|--(?:create|delete|erase|modify|patch|replace))";

  private final Path toolFolder;

  /**
   * Creates a check.
   *
   * @param toolFolder the directory with Drover's replacements for Pacemaker tools
   */
  public PacemakerToolCheck(Path toolFolder) {
    this.toolFolder = toolFolder;
  }

  /** Returns the directory with Drover's replacements for Pacemaker tools. */
  Path toolFolder() {
    return toolFolder;
  }

  /** Returns why an agent must not start a resource, or nothing if it may. */
  Optional<String> findStartProblem(AgentCall call, Path file) {
    List<String> calls = findUnsupportedCalls(file);
    return calls.isEmpty()
        ? findFixedPathProblem(call, file)
        : Optional.of(
            "`%s` calls Pacemaker's %s in a way that Drover does not support; hint: run the service as a systemd unit instead"
                .formatted(
                    call.agent(), calls.stream().collect(Collectors.joining("`, `", "`", "`"))));
  }

  /** Such an agent would ignore the errors of Pacemaker's tool, and seem to work. */
  private Optional<String> findFixedPathProblem(AgentCall call, Path file) {
    String text = read(file);
    return SystemToolLinks.findMissing(SystemToolLinks.FOLDER, toolFolder).stream()
        .filter(tool -> text.contains(tool.toString()))
        .filter(tool -> Pattern.compile("(?m)^(?!\\s*#).*" + tool + "\\b").matcher(text).find())
        .findFirst()
        .map(tool ->
            "`%s` calls `%s`, which is not Drover's tool; hint: remove Pacemaker's packages, and make sure that `%s` is writable"
                .formatted(call.agent(), tool, SystemToolLinks.FOLDER));
  }

  /** Returns the tools of Pacemaker whose calls keep an agent from starting a resource. */
  public static List<String> findUnsupportedCalls(Path file) {
    String text = read(file);
    return Stream.concat(
            AgentTools.UNSUPPORTED_PROGRAMS.stream()
                .filter(tool -> containsCall(text, tool, "(?:\\s+-|['\"]\\s*,)")),
            Stream.of("cibadmin").filter(tool -> containsCall(text, tool, CONFIGURATION_CHANGE)))
        .toList();
  }

  /** Returns the tools of Corosync that an agent calls. */
  public static List<String> findCorosyncCalls(Path file) {
    String text = read(file);
    return Stream.of("corosync-cfgtool", "corosync-cmapctl", "corosync-quorumtool")
        .filter(tool -> containsCall(text, tool, "\\b"))
        .toList();
  }

  private static String read(Path file) {
    try (InputStream agent = Files.newInputStream(file)) {
      return new String(agent.readNBytes(MAX_AGENT_BYTES), StandardCharsets.ISO_8859_1);
    } catch (IOException unreadable) {
      // Running the agent will report what is wrong with its file.
      return "";
    }
  }

  /** Finds a call outside of comments: a command, or an element of an argument list. */
  private static boolean containsCall(String text, String tool, String arguments) {
    // The pattern is slow on a whole agent, and would delay each start.
    return text.contains(tool)
        && Pattern.compile("(?m)^(?!\\s*#).*?(?:^|[\\s;&|(`/}'\"])" + tool + arguments)
            .matcher(text)
            .find();
  }
}
