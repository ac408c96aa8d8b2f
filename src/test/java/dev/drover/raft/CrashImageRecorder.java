package dev.drover.raft;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;

/**
 * Records what a kill or a power cut would leave of a directory before each file operation. The
 * process must have loaded {@code announce-operations.c}.
 *
 * <p>A power cut loses all data that was not synced. Names and truncations reach the disk in order,
 * at the latest with the next sync, as with a journalling file system.
 */
final class CrashImageRecorder {
  private static final Set<String> SYNCS = Set.of("fsync", "fdatasync");

  private final Path folder;
  private final Path socket;
  private final List<String> acknowledged;
  private final Map<Object, ByteBuffer> syncedByInode = new HashMap<>();
  private final Map<FolderImage, Crash> crashes = new LinkedHashMap<>();
  private final FutureTask<List<Crash>> recording = new FutureTask<>(this::recordOperations);
  private final ServerSocketChannel server = ServerSocketChannel.open(StandardProtocolFamily.UNIX);

  /** An image, and the entries that were acknowledged at the last moment that could leave it. */
  record Crash(String moment, FolderImage image, List<String> acknowledged) {}

  CrashImageRecorder(Path folder, Path socket, List<String> acknowledged) throws IOException {
    this.folder = folder;
    this.socket = socket;
    this.acknowledged = acknowledged;
  }

  /** Starts to record. The present files count as synced. */
  void start() throws IOException {
    server.bind(UnixDomainSocketAddress.of(socket));
    FolderImage.of(folder, this::sync);
    new Thread(recording, "crash-images").start();
  }

  /** Stops recording, and returns the distinct images. */
  List<Crash> finish() throws Exception {
    SocketChannel.open(UnixDomainSocketAddress.of(socket)).close();
    return recording.get(1, TimeUnit.MINUTES);
  }

  private List<Crash> recordOperations() throws IOException {
    try (server) {
      FolderImage atLastSync = FolderImage.of(folder, this::syncedContent);
      while (true) {
        try (SocketChannel connection = server.accept()) {
          BufferedReader lines =
              new BufferedReader(Channels.newReader(connection, StandardCharsets.UTF_8));
          String operation = lines.readLine();
          if (operation == null) {
            addImages("at the end", atLastSync);
            return List.copyOf(crashes.values());
          }
          Path path = Path.of(lines.readLine());
          addImages("before " + operation + " of " + path.getFileName(), atLastSync);
          if (SYNCS.contains(operation)) {
            if (Files.isRegularFile(path)) {
              sync(path);
            }
            atLastSync = FolderImage.of(folder, this::syncedContent);
          }
          connection.write(ByteBuffer.allocate(1));
          assertThat(lines.readLine()).as("the end of the operation").isNull();
        }
      }
    }
  }

  private void addImages(String moment, FolderImage atLastSync) throws IOException {
    add("power cut that loses names " + moment, atLastSync);
    add("power cut " + moment, FolderImage.of(folder, this::syncedContent));
    add("kill " + moment, FolderImage.of(folder));
  }

  private void add(String moment, FolderImage image) {
    crashes.put(image, new Crash(moment, image, List.copyOf(acknowledged)));
  }

  private ByteBuffer sync(Path file) throws IOException {
    ByteBuffer content = ByteBuffer.wrap(Files.readAllBytes(file));
    Object inode = Files.getAttribute(file, "unix:ino");
    if (syncedByInode.put(inode, content) == null) {
      // The link keeps a later file from getting the same number.
      Files.createLink(socket.resolveSibling("inode-" + inode), file);
    }
    return content;
  }

  private ByteBuffer syncedContent(Path file) throws IOException {
    ByteBuffer synced =
        syncedByInode.getOrDefault(Files.getAttribute(file, "unix:ino"), ByteBuffer.allocate(0));
    return synced.slice(0, (int) Math.min(synced.limit(), Files.size(file)));
  }
}
