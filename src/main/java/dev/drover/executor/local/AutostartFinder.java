package dev.drover.executor.local;

import dev.drover.executor.UnitName;
import dev.drover.executor.compose.ComposeAgent;
import dev.drover.executor.compose.RestartedProjectFinder;
import dev.drover.executor.process.ProgramRunner;
import dev.drover.executor.systemd.EnabledUnitFinder;
import dev.drover.executor.systemd.UmbrellaFinder;
import dev.drover.executor.systemd.UnitDefinitions;
import dev.drover.executor.systemd.UnitStarterFinder;
import dev.drover.format.ShellCommand;
import dev.drover.model.AgentId;
import dev.drover.model.status.Autostarts;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/** Finds the units and Compose projects that this machine starts by itself. */
public final class AutostartFinder {
  private final ProgramRunner programRunner;
  private final Path initScriptFolder;
  private final EnabledUnitFinder units;
  private final UmbrellaFinder umbrellas;
  private final UnitStarterFinder starters;
  private final RestartedProjectFinder projects;

  /** Creates a finder that looks for docker in the usual directories. */
  public AutostartFinder(ProgramRunner programRunner, Path initScriptFolder) {
    this.initScriptFolder = initScriptFolder;
    this.programRunner = programRunner;
    units = new EnabledUnitFinder(programRunner);
    umbrellas = new UmbrellaFinder(programRunner);
    starters = new UnitStarterFinder(programRunner);
    projects = new RestartedProjectFinder(ComposeAgent.DEFAULT_FOLDERS, programRunner);
  }

  /**
   * Returns the service that a resource runs: the full name of a unit, or the name of a project.
   * Empty if nothing but the cluster would start it.
   */
  public static Optional<String> serviceOf(
      String resource, AgentId agent, Map<String, String> parameters) {
    return switch (agent.standard()) {
      case "systemd", "service", "lsb" -> Optional.of(UnitName.complete(agent.type()));
      case "compose" -> RestartedProjectFinder.projectOf(resource, agent, parameters);
      default -> Optional.empty();
    };
  }

  /** Returns whether a service is a unit. The name of a project contains no dot. */
  public static boolean isUnit(String service) {
    return service.contains(".");
  }

  /** Returns the command that keeps a machine from starting a service at boot. */
  public static String disableCommand(String service) {
    return isUnit(service)
        ? "systemctl disable " + ShellCommand.quote(service.replaceFirst("\\.service$", ""))
        : RestartedProjectFinder.disableCommand(service);
  }

  /**
   * Finds out which of some services start at boot or because of other units, without blocking.
   *
   * @param services names as {@link #serviceOf} returns them
   * @param whenFound receives them on any thread; empty if that is unknown
   */
  public void find(Collection<String> services, Consumer<Optional<Autostarts>> whenFound) {
    List<String> unitNames = services.stream().filter(AutostartFinder::isUnit).toList();
    List<String> projectNames = services.stream().filter(service -> !isUnit(service)).toList();
    findUnits(
        unitNames,
        foundUnits ->
            findProjects(
                projectNames,
                foundProjects ->
                    whenFound.accept(
                        foundUnits.flatMap(
                            some -> foundProjects.map(others -> withProjects(some, others))))));
  }

  private void findProjects(List<String> names, Consumer<Optional<Set<String>>> whenFound) {
    List<String> ofDocker =
        names.stream().filter(name -> !RestartedProjectFinder.isOfPodman(name)).toList();
    if (ofDocker.equals(names)) {
      projects.find(names, whenFound);
      return;
    }
    units.find(
        List.of(RestartedProjectFinder.PODMAN_UNIT),
        answer ->
            answer.ifPresentOrElse(
                enabled -> projects.find(enabled.isEmpty() ? ofDocker : names, whenFound),
                () -> whenFound.accept(Optional.empty())));
  }

  private void findUnits(List<String> names, Consumer<Optional<Autostarts>> whenFound) {
    units.find(
        names,
        answer ->
            answer.ifPresentOrElse(
                enabled -> describeUnits(names, enabled, whenFound),
                () -> whenFound.accept(Optional.empty())));
  }

  private void describeUnits(
      List<String> names, Set<String> enabled, Consumer<Optional<Autostarts>> whenFound) {
    umbrellas.find(
        enabled,
        answer ->
            answer
                .map(found -> listEntries(enabled, found))
                .ifPresentOrElse(
                    atBoot ->
                        starters.find(
                            names,
                            enabled,
                            found ->
                                whenFound.accept(found.map(all -> new Autostarts(atBoot, all)))),
                    () -> whenFound.accept(Optional.empty())));
  }

  private List<String> listEntries(Set<String> enabled, Set<String> enabledUmbrellas) {
    List<String> entries = new ArrayList<>(enabled);
    enabledUmbrellas.forEach(unit -> entries.add(Autostarts.umbrellaOf(unit)));
    enabled.stream()
        .filter(
            unit -> Files.exists(initScriptFolder.resolve(unit.replaceFirst("\\.service$", ""))))
        .forEach(unit -> entries.add(Autostarts.initScriptOf(unit)));
    return entries;
  }

  /** Asks how units are defined: see {@link UnitDefinitions#query}. */
  public void queryUnits(Collection<String> names, Consumer<Optional<String>> whenAnswered) {
    UnitDefinitions.query(programRunner, names, whenAnswered);
  }

  private static Autostarts withProjects(Autostarts ofUnits, Set<String> projects) {
    Set<String> atBoot = new TreeSet<>(ofUnits.atBoot());
    atBoot.addAll(projects);
    return new Autostarts(List.copyOf(atBoot), ofUnits.starters());
  }
}
