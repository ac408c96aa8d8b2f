package dev.drover.executor.systemd;

import dev.drover.executor.process.ProgramRunner;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * Finds the units that systemd starts at boot because they are enabled.
 *
 * <p>Units that are static, masked or enabled only until the next boot do not count, nor those that
 * generators make. The exception are init scripts, which {@code systemctl disable} disables, too.
 */
public final class EnabledUnitFinder {
  /** Keeps the answer shorter than the output that is kept of a program. */
  private static final int MAX_UNITS = 200;

  private static final Pattern INIT_SCRIPT = Pattern.compile("/etc/.*init\\.d/.+");

  private final ProgramRunner programRunner;

  public EnabledUnitFinder(ProgramRunner programRunner) {
    this.programRunner = programRunner;
  }

  /**
   * Finds out which of some units are enabled, without blocking.
   *
   * @param units full names; invalid ones are ignored
   * @param whenFound receives the names of the enabled units, on any thread; empty if systemd does
   *     not answer
   */
  public void find(Collection<String> units, Consumer<Optional<Set<String>>> whenFound) {
    List<String> asked = UnitDefinitions.select(units, MAX_UNITS);
    // `is-enabled` calls an alias only `alias`, and lists init scripts first.
    UnitDefinitions.show(
        programRunner,
        asked,
        "Names,UnitFileState,SourcePath,WantedBy",
        answer -> whenFound.accept(answer.map(text -> read(text, asked))));
  }

  private static Set<String> read(String answer, List<String> units) {
    Set<String> enabled = new TreeSet<>();
    UnitProperties.readAll(answer).stream()
        .filter(EnabledUnitFinder::isEnabled)
        .forEach(properties -> enabled.addAll(properties.words("Names")));
    enabled.retainAll(units);
    return enabled;
  }

  private static boolean isEnabled(UnitProperties properties) {
    return switch (properties.value("UnitFileState")) {
      case "enabled" -> true;
      case "generated" ->
          INIT_SCRIPT.matcher(properties.value("SourcePath")).matches()
              && !properties.value("WantedBy").isEmpty();
      default -> false;
    };
  }
}
