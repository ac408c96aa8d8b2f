package dev.drover.scheduler;

import dev.drover.model.AgentTable;
import dev.drover.model.fact.AgentTrait;
import dev.drover.model.fact.ConfiguredAgent;
import dev.drover.model.fact.ServicePart.Purpose;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Tells from the name and the parameters of an agent what it provides, and which paths it uses. */
final class AgentPurposes {
  private static final Pattern PLACEHOLDER = Pattern.compile("\\{(\\w+)}");

  private static final int MAX_PATH_DEPTH = 32;

  private AgentPurposes() {}

  static Purpose of(ConfiguredAgent agent) {
    if (agent.has(AgentTrait.FILE_SYSTEM) || agent.type().endsWith(".mount")) {
      return Purpose.MOUNT;
    }
    if (agent.has(AgentTrait.VOLUME)) {
      return Purpose.VOLUME;
    }
    if (agent.isAddress()) {
      return Purpose.ADDRESS;
    }
    return agent.reportsHealth() || agent.has(AgentTrait.AUXILIARY)
        ? Purpose.AUXILIARY
        : Purpose.APPLICATION;
  }

  /**
   * Returns the directory or device that exists only while the agent runs; empty if it is not
   * known.
   */
  static String providedPath(ConfiguredAgent agent) {
    String path =
        AgentTable.findStoragePath(agent.type())
            .map(template -> fill(template, agent))
            .orElseGet(() -> mountPointOfUnit(agent.type()));
    return path.replaceFirst("/$", "");
  }

  /** Replaces the parameters in the template of a path; empty if the first one is not set. */
  static String fill(String template, ConfiguredAgent agent) {
    Matcher placeholders = PLACEHOLDER.matcher(template);
    if (placeholders.find() && agent.parameter(placeholders.group(1)).isEmpty()) {
      return "";
    }
    return placeholders.replaceAll(
        found -> Matcher.quoteReplacement(agent.parameter(found.group(1))));
  }

  private static String mountPointOfUnit(String unit) {
    return unit.endsWith(".mount")
        ? "/" + unit.substring(0, unit.lastIndexOf('.')).replace('-', '/')
        : "";
  }

  /** Returns the paths that the agent probably opens. */
  static Stream<String> usedPaths(ConfiguredAgent agent) {
    String program = agent.type().replaceFirst("(@.*|\\.service)$", "");
    return Stream.concat(
        agent.parameters().values().stream()
            .filter(value -> value.startsWith("/"))
            .flatMap(path ->
                Stream.of(path, path.replaceFirst("^/dev/mapper/(\\w+)-(\\w+)$", "/dev/$1/$2")))
            .flatMap(AgentPurposes::selfAndParents),
        Stream.of("/var/lib/" + program, "/srv/" + program));
  }

  private static Stream<String> selfAndParents(String path) {
    return Stream.iterate(
            path, each -> !each.isEmpty(), each -> each.substring(0, each.lastIndexOf('/')))
        .limit(MAX_PATH_DEPTH);
  }
}
