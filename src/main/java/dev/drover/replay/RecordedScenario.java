package dev.drover.replay;

import dev.drover.controller.transition.FencingEffects;
import dev.drover.format.DurableFiles;
import dev.drover.format.InputException;
import dev.drover.format.ShellCommand;
import dev.drover.format.cib.CibWriter;
import dev.drover.format.xml.PrivateParameters;
import dev.drover.format.yaml.YamlNodes;
import dev.drover.loading.ScenarioDecisions;
import dev.drover.loading.SimulationInput;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.ResourceConfig;
import dev.drover.model.plan.Action;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.InstanceName;
import dev.drover.model.task.Task;
import dev.drover.recording.Recording;
import dev.drover.recording.RecordingMask;
import dev.drover.recording.RecordingSummary;
import dev.drover.simulator.ScenarioSimulator;
import dev.drover.simulator.StepReport;
import dev.drover.simulator.cluster.PerformedAction;
import dev.drover.simulator.reader.ScenarioReader;
import dev.drover.simulator.scenario.Scenario;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Saves a recording as a scenario that expects what the simulated cluster does from its state on.
 * The state is saved beside it as a CIB without secrets, and so are rules that are not built in.
 */
public final class RecordedScenario {
  private static final int MAX_EXPECTATIONS = 100;
  private static final Set<Task> CHANGES = Set.of(Task.START, Task.STOP, Task.PROMOTE, Task.DEMOTE);

  private final LoadedRecording loaded;
  private final Path file;
  private final Path stateFile;
  private final Path rulesFolder;

  public RecordedScenario(LoadedRecording loaded, Path file) {
    this.loaded = loaded;
    this.file = file;
    this.stateFile = file.resolveSibling(SimulationInput.baseName(file) + "-state.xml");
    this.rulesFolder = file.resolveSibling(SimulationInput.baseName(file) + "-rules");
  }

  /**
   * Creates the files, and prints how to run the scenario.
   *
   * @param otherRules the rules that replace the recorded ones; null for none
   * @return whether the scenario passes
   * @throws FileAlreadyExistsException if one of the files exists
   */
  public boolean save(@Nullable Path otherRules, PrintWriter out)
      throws IOException, InputException {
    boolean savesRules = !loaded.recordedRules().isBuiltIn();
    List<Path> outputs =
        savesRules ? List.of(file, stateFile, rulesFolder) : List.of(file, stateFile);
    for (Path each : outputs) {
      if (Files.exists(each)) {
        throw new FileAlreadyExistsException(each.toString());
      }
    }
    Recording recording = loaded.recording();
    // No node can tell which parameters of a recording from a file are private.
    ClusterState state =
        (recording.isMasked() ? recording : RecordingMask.apply(recording, new PrivateParameters()))
            .state();
    StringWriter cib = new StringWriter();
    CibWriter.write(state, cib);
    Files.createDirectories(file.toAbsolutePath().resolveSibling(""));
    DurableFiles.createPrivate(stateFile, cib.toString());
    List<String> expectations = findExpectations(run(List.of()), state.configuration());
    StepReport checked = run(expectations);
    DurableFiles.createPrivate(file, toYaml(expectations));
    if (savesRules) {
      // The paths were checked when the rules were loaded.
      for (Map.Entry<String, String> rules : loaded.recordedRules().toFiles().entrySet()) {
        Path path = rulesFolder.resolve(rules.getKey());
        Files.createDirectories(path.resolveSibling(""));
        Files.writeString(path, rules.getValue());
      }
    }
    Path rules = savesRules ? rulesFolder : otherRules;
    out.printf(
        "Saved %s and %s, with masked secrets. %s:%n  $ drover test %s%s%n",
        file,
        stateFile,
        checked.holds() ? "To run the scenario" : "The scenario fails; to see why",
        rules == null ? "" : "--rules " + ShellCommand.quote(rules.toString()) + " ",
        ShellCommand.quote(file.toString()));
    out.flush();
    return checked.holds();
  }

  private StepReport run(List<String> expectations) throws InputException {
    Scenario scenario =
        ScenarioReader.read(toYaml(expectations), file.toString(), file.resolveSibling(""));
    return ScenarioSimulator.run(ScenarioDecisions.create(loaded.scheduler(), false), scenario)
        .get(0);
  }

  /**
   * Returns the fencings and changes of resources, or the probes and monitors if there are none.
   */
  private static List<String> findExpectations(StepReport step, Configuration configuration) {
    Set<String> resources =
        configuration.allResources().map(ResourceConfig::id).collect(Collectors.toSet());
    Set<String> changes = new LinkedHashSet<>();
    Set<String> monitors = new LinkedHashSet<>();
    for (PerformedAction performed : step.performedActions()) {
      Action action = performed.executed().action();
      String resource = InstanceName.primitiveOf(Objects.requireNonNullElse(action.resource(), ""));
      if (!performed.succeeded()) {
        continue;
      }
      if (action.kind() == Action.ExecutorKind.FENCE && !FencingEffects.isUnfencing(action)) {
        changes.add("fence " + action.node());
      } else if (action.kind() == Action.ExecutorKind.RESOURCE && resources.contains(resource)) {
        String text =
            "%s %s on %s"
                .formatted(action.isProbe() ? Task.PROBE : action.task(), resource, action.node());
        if (CHANGES.contains(action.task().known())) {
          changes.add(text);
        } else if (action.task() == Task.MONITOR) {
          monitors.add(text);
        }
      }
    }
    return (changes.isEmpty() ? monitors : changes).stream().limit(MAX_EXPECTATIONS).toList();
  }

  private String toYaml(List<String> actions) {
    RecordingSummary summary = loaded.recording().summary();
    StringBuilder text =
        new StringBuilder(
            """
            scenario: %s
            about: %s
            cluster: %s
            clock: %s
            quorum: given
            steps:
              - step: the cluster decides
            """
                .formatted(
                    quote(SimulationInput.baseName(file)),
                    quote(
                        "The decision %s of %s (%s)."
                            .formatted(summary.id(), summary.node(), summary.decider().label())),
                    quote(String.valueOf(stateFile.getFileName())),
                    quote(summary.time().toString())));
    text.append(actions.isEmpty() ? "" : "    then:\n");
    actions.forEach(action -> text.append("      - happens: ").append(quote(action)).append('\n'));
    return text.toString();
  }

  private static String quote(String text) {
    return YamlNodes.toLine(YamlNodes.text(text));
  }
}
