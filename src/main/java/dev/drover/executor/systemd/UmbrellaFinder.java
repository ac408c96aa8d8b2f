package dev.drover.executor.systemd;

import dev.drover.executor.process.ProgramRunner;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/** Finds the {@link Umbrellas} among some units. */
public final class UmbrellaFinder {
  /** Keeps the first answer shorter than the output that is kept of a program. */
  private static final int MAX_UNITS = 200;

  private static final Pattern PROGRAM = Pattern.compile("(?m)^ExecStart=\\{ path=(\\S+)");

  private final ProgramRunner programRunner;

  public UmbrellaFinder(ProgramRunner programRunner) {
    this.programRunner = programRunner;
  }

  /**
   * Finds them without blocking.
   *
   * @param units full names; invalid ones are ignored
   * @param whenFound receives their names, on any thread; empty if systemd does not answer
   */
  public void find(Collection<String> units, Consumer<Optional<Set<String>>> whenFound) {
    // Commands are long, so they are read only for the few units that have parts.
    UnitDefinitions.show(
        programRunner,
        UnitDefinitions.select(units, MAX_UNITS),
        "Names,Type,ConsistsOf",
        answer ->
            answer.ifPresentOrElse(
                text -> examine(findCandidates(text, units), whenFound),
                () -> whenFound.accept(Optional.empty())));
  }

  private static List<String> findCandidates(String answer, Collection<String> units) {
    return UnitProperties.readAll(answer).stream()
        .filter(unit -> !unit.words("ConsistsOf").isEmpty())
        .flatMap(unit ->
            unit.words("Names").stream()
                .filter(name -> Umbrellas.mayHaveMembers(name, unit.value("Type"))))
        .filter(units::contains)
        .toList();
  }

  private void examine(List<String> candidates, Consumer<Optional<Set<String>>> whenFound) {
    UnitDefinitions.show(
        programRunner,
        UnitDefinitions.select(candidates, UnitDefinitions.MAX_UNITS),
        "Names,Type,ConsistsOf,ExecStart",
        answer -> whenFound.accept(answer.map(text -> readUmbrellas(text, candidates))));
  }

  private static Set<String> readUmbrellas(String answer, List<String> candidates) {
    Set<String> umbrellas = new TreeSet<>();
    for (String block : answer.split("\n\n", -1)) {
      List<String> programs = PROGRAM.matcher(block).results().map(each -> each.group(1)).toList();
      for (UnitProperties unit : UnitProperties.readAll(block)) {
        List<String> parts = unit.words("ConsistsOf");
        unit.words("Names").stream()
            .filter(candidates::contains)
            .filter(
                name -> !Umbrellas.membersOf(name, unit.value("Type"), programs, parts).isEmpty())
            .forEach(umbrellas::add);
      }
    }
    return umbrellas;
  }
}
