package dev.drover.cli.demo;

import dev.drover.format.DurableFiles;
import dev.drover.format.InputException;
import dev.drover.format.PackagedText;
import dev.drover.transport.peer.SiteConfiguration;
import dev.drover.transport.peer.SiteFileReader;
import dev.drover.transport.peer.SiteFileWriter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;

/**
 * The directory with all files of a demo cluster: {@code nodes/NAME} for each node and the
 * operator, {@code bin} for programs, and the cluster file.
 */
public final class DemoFolder {
  private static final int MAX_CONCURRENT_OPERATIONS = 8;

  /** An absolute path without symbolic links. */
  private final Path root;

  public DemoFolder(Path root) {
    this.root = root;
  }

  public Path root() {
    return root;
  }

  /** Returns the directory that contains the directory of each node. */
  public Path nodesFolder() {
    return root.resolve("nodes");
  }

  /** Returns the site file of a node or of the operator. */
  public Path siteFile(String name) {
    return nodeFolder(name).resolve("site.yaml");
  }

  Path nodeFolder(String name) {
    return nodesFolder().resolve(name);
  }

  Path clusterFile() {
    return root.resolve("cluster.yaml");
  }

  Path programFile(String name) {
    return root.resolve("bin").resolve(name);
  }

  /** Returns the file that exists while the fencing device is broken. */
  Path brokenFencingMarker() {
    return root.resolve("fencing-is-broken");
  }

  /** Writes the programs that all nodes share. */
  void writePrograms() throws IOException {
    Files.createDirectory(root.resolve("bin"));
    for (String name : List.of("power", "boot", "guard", "fence_demo")) {
      copyResource(name, programFile(name));
    }
  }

  /**
   * Installs resource agents for one node only, so that its processes can be recognized.
   *
   * @throws InputException if the node's site file is invalid
   */
  void installAgents(String name) throws IOException, InputException {
    Path ocf = nodeFolder(name).resolve("ocf");
    Path agent = ocf.resolve("resource.d/demo/dummy");
    Files.createDirectories(agent.resolveSibling(""));
    copyResource("dummy", agent);
    SiteConfiguration original = SiteFileReader.read(siteFile(name));
    SiteConfiguration.ResourceAgents agents =
        new SiteConfiguration.ResourceAgents(
            ocf,
            original.resourceAgents().initScriptFolder(),
            List.of(root.resolve("bin")),
            MAX_CONCURRENT_OPERATIONS,
            original.resourceAgents().processCheckInterval());
    SiteConfiguration withAgents =
        new SiteConfiguration(
            original.cluster(),
            original.node(),
            original.role(),
            original.dataFolder(),
            original.members(),
            original.tls(),
            original.heartbeat(),
            original.electionTimeout(),
            original.timeouts(),
            agents,
            original.networkCheckAddresses(),
            original.watchdogDevice(),
            original.workerNodes(),
            null,
            SiteConfiguration.RecordingLimits.DEFAULT,
            null);
    Files.writeString(siteFile(name), SiteFileWriter.write(withAgents));
  }

  /** Deletes the directory. */
  void remove() throws IOException {
    DurableFiles.deleteWithoutSync(root);
  }

  private static void copyResource(String resource, Path to) throws IOException {
    Files.writeString(to, PackagedText.read(DemoFolder.class, resource));
    Files.setPosixFilePermissions(to, PosixFilePermissions.fromString("rwxr-xr-x"));
  }
}
