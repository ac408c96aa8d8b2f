package dev.drover.daemon.core;

import dev.drover.format.DurableFiles;
import dev.drover.protocol.MessageCodec;
import dev.drover.transport.peer.NodeList;
import dev.drover.transport.peer.SiteConfiguration;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;

/** A copy of the replicated list of nodes, which can be read without the log. */
public final class NodeListFile {
  /** Far more than a log entry can hold. */
  private static final long MAX_BYTES = 4 << 20;

  private final Path path;

  public NodeListFile(Path path) {
    this.path = path;
  }

  public Path path() {
    return path;
  }

  /** Returns the copy in the data directory of a node. */
  public static NodeListFile in(Path dataFolder) {
    return new NodeListFile(dataFolder.resolve("nodes.json"));
  }

  /** Returns the copy that belongs to a site file, such as {@code site.nodes.json}. */
  public static NodeListFile beside(Path siteFile) {
    return new NodeListFile(
        siteFile.resolveSibling(
            String.valueOf(siteFile.getFileName()).replaceFirst("\\.ya?ml$", "") + ".nodes.json"));
  }

  /**
   * Reads the list; empty if there is no file.
   *
   * @throws IOException if the file is invalid; the message is for people
   */
  public Optional<NodeList> read() throws IOException {
    if (!Files.exists(path)) {
      return Optional.empty();
    }
    try {
      if (Files.size(path) > MAX_BYTES) {
        throw new IOException("it is too long");
      }
      return Optional.of(MessageCodec.fromJson(Files.readAllBytes(path), NodeList.class));
    } catch (IOException e) {
      throw new IOException(
          "`%s` cannot be read as a list of nodes%nhint: check its permissions, or replace it by `nodes.json` from the data directory of another node"
              .formatted(path),
          e);
    }
  }

  /** Returns a configuration with the nodes of this file, if it has a later list. */
  public SiteConfiguration applyTo(SiteConfiguration site) throws IOException {
    return read()
        .filter(list -> list.version() > site.nodeList().version())
        .map(site::withNodes)
        .orElse(site);
  }

  public void write(NodeList list) throws IOException {
    DurableFiles.write(path, MessageCodec.toJson(list));
  }

  /** Writes a list unless the file has a later or the same one. */
  public void update(NodeList list) throws IOException {
    if (list.version() > read().map(NodeList::version).orElse(0L)) {
      write(list);
    }
  }
}
