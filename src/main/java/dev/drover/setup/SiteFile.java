package dev.drover.setup;

import dev.drover.daemon.core.NodeListFile;
import dev.drover.format.InputException;
import dev.drover.format.Prose;
import dev.drover.transport.peer.NodeList;
import dev.drover.transport.peer.PeerRole;
import dev.drover.transport.peer.SiteConfiguration;
import dev.drover.transport.peer.SiteFileReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** A site file, and the list of nodes beside it by which it follows the cluster. */
public final class SiteFile {

  private final Path path;

  public SiteFile(Path path) {
    this.path = path;
  }

  public Path path() {
    return path;
  }

  /** Returns the file {@code site.yaml} of a directory. */
  public static SiteFile in(Path folder) {
    return new SiteFile(folder.resolve("site.yaml"));
  }

  /** Returns the site file of the operator that belongs to this node; it may not exist. */
  public SiteFile ofOperator() {
    return in(path.resolveSibling(PeerRole.OPERATOR.text()));
  }

  /** Reads the file, with the latest nodes that are known here. */
  public SiteConfiguration read() throws InputException {
    if (Files.notExists(path)) {
      throw new InputException(
          path.toString(),
          new Prose("no such file"),
          "a site file",
          "name one with `--site` or DROVER_SITE; the directory that `drover cluster init` created has `operator/site.yaml` for commands, and `NODE/site.yaml` for each daemon");
    }
    SiteConfiguration site = SiteFileReader.read(path);
    NodeListFile nodes = NodeListFile.beside(path);
    try {
      return Files.isReadable(nodes.path()) ? nodes.applyTo(site) : site;
    } catch (IOException invalid) {
      throw new InputException(
          nodes.path().toString(),
          new Prose("a damaged file"),
          "a list of nodes",
          "replace it by `nodes.json` from the data directory of a node");
    }
  }

  /** Stores a later list of nodes for this file, and for that of the node's operator. */
  public void follow(NodeList nodes) throws IOException {
    for (SiteFile each : new SiteFile[] {this, ofOperator()}) {
      if (Files.exists(each.path)) {
        NodeListFile.beside(each.path).update(nodes);
      }
    }
  }

  /**
   * Stores a later list if the directory is writable. If it is not, the members known so far are
   * used.
   */
  public void tryToFollow(NodeList nodes) {
    try {
      follow(nodes);
    } catch (IOException readOnly) {
      // Each response contains the list again.
    }
  }
}
