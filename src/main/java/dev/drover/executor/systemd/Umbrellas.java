package dev.drover.executor.systemd;

import java.util.List;
import java.util.Set;

/**
 * Recognizes an <em>umbrella</em>: a target or a oneshot unit whose service runs in other units,
 * such as Debian's {@code postgresql.service}. systemd starts these members even if a guard refuses
 * the umbrella.
 */
final class Umbrellas {
  private static final Set<String> IDLE_PROGRAMS = Set.of("true", "echo");

  private Umbrellas() {}

  /** Whether a unit of this kind can have members. */
  static boolean mayHaveMembers(String unit, String type) {
    return isTarget(unit) || type.equals("oneshot");
  }

  /** Returns the members of a unit; none unless it is an umbrella. */
  static List<String> membersOf(String unit, ServiceState state) {
    // Units that are parts of each other would ask about each other for ever.
    List<String> wholes = isTarget(unit) ? List.of() : state.texts("PartOf").toList();
    return membersOf(
        unit,
        state.text("Type"),
        state.commands("ExecStart").map(UnitCommand::path).toList(),
        state.texts("ConsistsOf").filter(part -> !wholes.contains(part)).toList());
  }

  /**
   * Returns the members among the units that are {@code PartOf=} a unit. Nested targets are left
   * out, because they may form a cycle.
   *
   * <p>A oneshot unit that does work of its own is the service, so only the instances of its
   * template count. Its other parts are helpers that may well run on an idle node.
   *
   * @param programs the paths of its start commands
   */
  static List<String> membersOf(
      String unit, String type, List<String> programs, List<String> parts) {
    if (!mayHaveMembers(unit, type)) {
      return List.of();
    }
    boolean isIdle = isTarget(unit) || programs.stream().allMatch(Umbrellas::isIdle);
    String instancePrefix = unit.replaceFirst("\\.service$", "@");
    return parts.stream()
        .filter(part -> !isTarget(part) && (isIdle || part.startsWith(instancePrefix)))
        .sorted()
        .toList();
  }

  private static boolean isIdle(String program) {
    return IDLE_PROGRAMS.contains(program.substring(program.lastIndexOf('/') + 1));
  }

  private static boolean isTarget(String unit) {
    return unit.endsWith(".target");
  }
}
