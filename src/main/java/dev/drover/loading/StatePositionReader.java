package dev.drover.loading;

import dev.drover.format.InputException;
import dev.drover.format.InputFile;
import dev.drover.format.StatePositionFinder;
import dev.drover.format.cib.CibPositionFinder;
import dev.drover.format.yaml.ClusterFilePositionFinder;
import dev.drover.format.yaml.ProblemCollector;
import dev.drover.format.yaml.YamlTreeReader;
import dev.drover.simulator.reader.FeatureReader;
import dev.drover.simulator.reader.ScenarioReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** Reads where a file that can be simulated contains the parts of its cluster. */
public final class StatePositionReader {
  private StatePositionReader() {}

  /**
   * Reads a CIB, a cluster file, or the cluster file that a scenario names.
   *
   * @return finds nothing if the path is that of a pipe, which can be read only once
   */
  public static StatePositionFinder read(Path path) throws IOException, InputException {
    if (!Files.isRegularFile(path)) {
      return StatePositionFinder.NONE;
    }
    try (InputFile file = InputFile.open(path)) {
      if (file.isXml()) {
        return new CibPositionFinder(file.content(), file.name());
      }
      String text = YamlTreeReader.load(file.content(), new ProblemCollector(file.name()));
      Optional<Path> clusterFile = ScenarioReader.findClusterFile(text, path);
      return clusterFile.isPresent()
          ? read(clusterFile.get())
          : new ClusterFilePositionFinder(text, file.name());
    }
  }

  /** Does the same for an input that was read from a file, which may also be a feature. */
  public static StatePositionFinder read(Path path, SimulationInput input)
      throws IOException, InputException {
    if (FeatureReader.isFeature(path) && input instanceof SimulationInput.ScenarioInput feature) {
      String clusterFile = feature.scenario().origin().clusterFile();
      return clusterFile == null ? StatePositionFinder.NONE : read(Path.of(clusterFile));
    }
    return read(path);
  }
}
