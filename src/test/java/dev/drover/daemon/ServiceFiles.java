package dev.drover.daemon;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Reads which services of a test cluster are running and what its agents did, from the files that
 * {@link TestScripts} write.
 */
class ServiceFiles {
  final Path folder;

  ServiceFiles(Path folder) {
    this.folder = folder;
  }

  public boolean isRunning(String service, String node) {
    return Files.exists(folder.resolve("services").resolve(service + "." + node));
  }

  /** Stops a service without telling the cluster. */
  void stopService(String service, String node) throws IOException {
    Files.delete(folder.resolve("services").resolve(service + "." + node));
  }

  public void breakFencing() throws IOException {
    Files.createFile(folder.resolve("power/broken"));
  }

  /**
   * Returns the calls of resource agents in order, such as {@code start web a}, without calls for
   * metadata.
   */
  public List<String> agentCalls() {
    return readLines("calls").stream().filter(call -> !call.startsWith("meta-data")).toList();
  }

  public List<String> fencedNodes() {
    return readLines("fenced");
  }

  /** Returns every start of a service that was still running on another node. */
  public List<String> duplicateStarts() {
    return readLines("twice");
  }

  private List<String> readLines(String name) {
    Path file = folder.resolve(name);
    try {
      return Files.exists(file) ? Files.readAllLines(file) : List.of();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
