package dev.drover.loading;

import dev.drover.format.InputException;
import dev.drover.format.InputException.InputProblem;
import dev.drover.model.status.ClusterState;
import dev.drover.simulator.reader.FeatureReader;
import dev.drover.simulator.scenario.Scenario;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the files on which an input depends: the input itself, and its cluster files. */
public final class InputSources {
  private InputSources() {}

  /** Returns the sources of a file with these scenarios. */
  public static Set<Path> of(Path file, List<Scenario> scenarios) {
    return withOthers(
        file,
        scenarios.stream()
            .flatMap(scenario -> Stream.ofNullable(scenario.origin().clusterFile()).map(Path::of)));
  }

  /** Returns the sources of a file that cannot be read, as far as its problems name them. */
  public static Set<Path> ofInvalid(Path file, InputException invalid) {
    // A cluster file that is missing will probably be created next to the input.
    return withOthers(
        file,
        invalid.problems().stream()
            .map(InputProblem::source)
            .flatMap(name -> Stream.of(Path.of(name), file.resolveSibling(name))));
  }

  /** Reads files, and those below directories, to find their sources. */
  public static Set<Path> find(List<Path> inputs) {
    Set<Path> sources = new HashSet<>();
    for (Path input : inputs) {
      filesIn(input).forEach(file -> sources.addAll(read(file)));
    }
    return sources;
  }

  /** Returns the clusters of all inputs; empty if one of them cannot be read. */
  public static List<ClusterState> readClusters(List<Path> inputs) {
    List<ClusterState> clusters = new ArrayList<>();
    try {
      for (Path file : inputs.stream().flatMap(input -> filesIn(input).stream()).toList()) {
        if (FeatureReader.isFeature(file)) {
          FeatureReader.read(file, warning -> {}).forEach(each -> clusters.add(each.cluster()));
        } else {
          clusters.add(SimulationInput.read(file).cluster());
        }
      }
    } catch (InputException | IOException reportedByCommand) {
      return List.of();
    }
    return clusters;
  }

  private static List<Path> filesIn(Path input) {
    try {
      return Files.isDirectory(input) ? SimulationInput.findFiles(List.of(input)) : List.of(input);
    } catch (InputException | IOException reportedByCommand) {
      return List.of();
    }
  }

  private static Set<Path> read(Path file) {
    try {
      if (FeatureReader.isFeature(file)) {
        return of(file, FeatureReader.read(file, warning -> {}));
      }
      return SimulationInput.read(file) instanceof SimulationInput.ScenarioInput input
          ? of(file, List.of(input.scenario()))
          : of(file, List.of());
    } catch (InputException invalid) {
      return ofInvalid(file, invalid);
    } catch (IOException reportedByCommand) {
      return of(file, List.of());
    }
  }

  private static Set<Path> withOthers(Path file, Stream<Path> others) {
    return Stream.concat(Stream.of(file), others)
        .map(FileWatcher::identity)
        .collect(Collectors.toSet());
  }
}
