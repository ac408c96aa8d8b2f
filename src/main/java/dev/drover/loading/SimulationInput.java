package dev.drover.loading;

import dev.drover.format.InputException;
import dev.drover.format.InputException.InputProblem;
import dev.drover.format.InputFile;
import dev.drover.format.Prose;
import dev.drover.format.cib.CibReader;
import dev.drover.format.foreign.ForeignFormat;
import dev.drover.format.yaml.ClusterFileReader;
import dev.drover.format.yaml.ProblemCollector;
import dev.drover.format.yaml.YamlTreeReader;
import dev.drover.model.status.ClusterState;
import dev.drover.recording.RecordingFolder;
import dev.drover.rules.example.ExampleFiles;
import dev.drover.simulator.reader.ScenarioReader;
import dev.drover.simulator.scenario.Scenario;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** A cluster state or scenario read from a file. */
public sealed interface SimulationInput {
  /** Returns the cluster state, for a scenario the one before its first step. */
  ClusterState cluster();

  /** Returns the parts of the file that have no effect. */
  List<InputProblem> warnings();

  /** The state of a cluster, from a CIB or a cluster file. */
  record ClusterInput(ClusterState cluster, boolean isCib, List<InputProblem> warnings)
      implements SimulationInput {}

  /**
   * A scenario with its cluster.
   *
   * @param text the text of its file; empty if it is part of a feature
   */
  record ScenarioInput(Scenario scenario, String text, List<InputProblem> warnings)
      implements SimulationInput {
    @Override
    public ClusterState cluster() {
      return scenario.cluster();
    }
  }

  /**
   * Reads a CIB, a cluster file or a scenario. The content determines which of them it is.
   *
   * @param path a file, a pipe, or {@code -} for standard input
   * @throws InputException if the content is none of them
   * @throws IOException if the file cannot be read
   */
  static SimulationInput read(Path path) throws IOException, InputException {
    if (RecordingFolder.isRecording(path)) {
      throw new InputException(
          path.toString(),
          new Prose("a recording"),
          "a cluster file, a scenario or a CIB",
          "convert it with `drover simulate --save-scenario`");
    }
    return read(InputFile.open(path));
  }

  /** Reads an open file, and closes it. */
  static SimulationInput read(InputFile file) throws IOException, InputException {
    List<InputProblem> warnings = new ArrayList<>();
    try (file) {
      if (file.isXml()) {
        ClusterState cluster = CibReader.readNew(file.content(), file.name(), warnings::add);
        return new ClusterInput(cluster, true, warnings);
      }
      String text = YamlTreeReader.load(file.content(), new ProblemCollector(file.name()));
      ForeignFormat.reject(text, file.name());
      if (!ScenarioReader.isScenario(text, file.name())) {
        ClusterState cluster = ClusterFileReader.readNew(text, file.name(), warnings::add);
        return new ClusterInput(cluster, false, warnings);
      }
      Path folder = Path.of(file.name()).getParent();
      Scenario scenario =
          ScenarioReader.read(
              text, file.name(), folder == null ? Path.of("") : folder, warnings::add);
      return new ScenarioInput(scenario, text, warnings);
    }
  }

  /**
   * Replaces each directory by the files below it that can be simulated, sorted by path.
   *
   * @throws InputException if a directory contains no such file
   */
  static List<Path> findFiles(List<Path> paths) throws IOException, InputException {
    return FolderSearch.find(
        paths,
        file -> isSupported(file) && !ExampleFiles.contains(file),
        "no file to simulate",
        "a directory with cluster files, scenarios or CIBs");
  }

  /** Returns whether a name is that of a YAML or XML file, or else the content that of a CIB. */
  private static boolean isSupported(Path file) throws IOException {
    String name = file.getFileName().toString();
    if (name.startsWith(".")) {
      return false;
    }
    return !name.equals(baseName(file))
        || Files.isReadable(file) && InputFile.isCib(InputFile.openStream(file));
  }

  /** Returns the name of a file without directory and extension. */
  static String baseName(Path file) {
    return file.getFileName()
        .toString()
        .replaceFirst("(?i)\\.(xml|xml\\.bz2|xml\\.gz|yaml|yml)$", "");
  }
}
