package dev.drover.format.yaml;

import dev.drover.format.InputException;
import dev.drover.model.status.ClusterState;
import java.nio.file.Path;

/** Reads the cluster files of tests. */
public final class ClusterFiles {
  private ClusterFiles() {}

  public static ClusterState read(Path file) throws InputException {
    String name = file.toString();
    return ClusterFileReader.read(YamlTreeReader.load(file, new ProblemCollector(name)), name);
  }
}
