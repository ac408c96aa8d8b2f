package dev.drover.executor.tools;

import dev.drover.format.DaemonThreads;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.ClosedWatchServiceException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.StandardWatchEventKinds;
import java.nio.file.WatchKey;
import java.nio.file.WatchService;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * Watches the directory in which agents' tools leave requests, and writes the responses.
 *
 * <p>A tool writes its request to {@code NAME.ask} and reads the response from {@code NAME.answer}.
 * It keeps a file {@code new.NAME} while it waits.
 */
public final class ToolRequestFolder implements AutoCloseable {
  /**
   * The exit code and text that an agent's tool receives.
   *
   * @param exitCode the exit code of the tool
   * @param text the output if the exit code is 0, or else an error message
   * @param valuesByNode the values of an attribute, if those of all nodes were requested
   */
  public record AgentToolResponse(int exitCode, String text, Map<String, String> valuesByNode) {
    /** The request succeeded. */
    public static final int OK = 0;

    /** The request is invalid; {@code EX_DATAERR} in {@code sysexits.h}. */
    public static final int INVALID = 65;

    /** The request cannot be handled at present; {@code EX_UNAVAILABLE} in {@code sysexits.h}. */
    public static final int UNAVAILABLE = 69;

    /** The attribute or node does not exist; Pacemaker's {@code CRM_EX_NOSUCH}. */
    public static final int NO_SUCH = 105;

    public AgentToolResponse(int exitCode, String text) {
      this(exitCode, text, Map.of());
    }
  }

  /** Port: handles the requests of agents' tools. */
  @FunctionalInterface
  public interface RequestHandler {
    /**
     * Handles a request.
     *
     * @param fields the values of the request by their keys
     * @param respond must be called once, on any thread
     */
    void handleRequest(Map<String, String> fields, Consumer<AgentToolResponse> respond);
  }

  private static final int MAX_OPEN_REQUESTS = 100;
  private static final Duration CLEANUP_INTERVAL = Duration.ofMinutes(1);

  /** Longer than any tool waits. */
  private static final Duration MAX_AGE = Duration.ofMinutes(20);

  private static final String REQUEST_SUFFIX = ".ask";
  private static final Pattern REQUEST_NAME = Pattern.compile("[A-Za-z0-9]{10}");

  private final Path folder;
  private final RequestHandler requestHandler;
  private final WatchService watchService;
  private final Set<String> openRequests = ConcurrentHashMap.newKeySet();
  private final ExecutorService watcherThread =
      Executors.newSingleThreadExecutor(DaemonThreads.named("agent-tool-requests"));
  private final ExecutorService writerThread =
      Executors.newSingleThreadExecutor(DaemonThreads.named("agent-tool-responses"));

  /**
   * Deletes old requests and starts to handle new ones.
   *
   * @throws IOException if the directory cannot be read or watched
   */
  public ToolRequestFolder(Path folder, RequestHandler requestHandler) throws IOException {
    this.folder = folder;
    this.requestHandler = requestHandler;
    deleteOlderThan(Instant.MAX);
    this.watchService = folder.getFileSystem().newWatchService();
    try {
      folder.register(watchService, StandardWatchEventKinds.ENTRY_CREATE);
    } catch (IOException e) {
      watchService.close();
      throw e;
    }
    watcherThread.execute(this::watchFolder);
  }

  private void watchFolder() {
    try {
      long lastCleanup = System.nanoTime();
      while (true) {
        readRequests();
        WatchKey key = watchService.poll(CLEANUP_INTERVAL.toSeconds(), TimeUnit.SECONDS);
        if (key != null) {
          // Events may be lost, so the directory is always read.
          key.pollEvents();
          key.reset();
        }
        if (System.nanoTime() - lastCleanup >= CLEANUP_INTERVAL.toNanos()) {
          lastCleanup = System.nanoTime();
          deleteOlderThan(Instant.now().minus(MAX_AGE));
        }
      }
    } catch (ClosedWatchServiceException e) {
      // The directory was closed.
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void readRequests() {
    try (DirectoryStream<Path> requests = Files.newDirectoryStream(folder, "*" + REQUEST_SUFFIX)) {
      requests.forEach(this::handleRequest);
    } catch (IOException | DirectoryIteratorException e) {
      // The tools report that there was no response.
    }
  }

  private void handleRequest(Path request) {
    String file = request.getFileName().toString();
    String name = file.substring(0, file.length() - REQUEST_SUFFIX.length());
    boolean isRequest =
        REQUEST_NAME.matcher(name).matches()
            && Files.isRegularFile(request, LinkOption.NOFOLLOW_LINKS);
    byte[] bytes = isRequest ? readContent(request) : new byte[0];
    delete(request);
    if (!isRequest) {
      return;
    }
    if (openRequests.size() >= MAX_OPEN_REQUESTS || !openRequests.add(name)) {
      respond(
          name,
          new AgentToolResponse(
              AgentToolResponse.UNAVAILABLE, MAX_OPEN_REQUESTS + " requests are already pending"));
      return;
    }
    try {
      requestHandler.handleRequest(
          AgentToolRequestParser.parse(bytes), toolResponse -> respond(name, toolResponse));
    } catch (IllegalArgumentException e) {
      respond(
          name, new AgentToolResponse(AgentToolResponse.INVALID, String.valueOf(e.getMessage())));
    }
  }

  /** Returns an empty request, which is invalid, if the file cannot be read. */
  private static byte[] readContent(Path request) {
    try (InputStream stream = Files.newInputStream(request, LinkOption.NOFOLLOW_LINKS)) {
      return stream.readNBytes(AgentToolRequestParser.MAX_BYTES + 1);
    } catch (IOException e) {
      return new byte[0];
    }
  }

  private void respond(String name, AgentToolResponse toolResponse) {
    try {
      writerThread.execute(() -> writeResponse(name, toolResponse));
    } catch (RejectedExecutionException e) {
      // The directory was closed meanwhile.
    }
  }

  private void writeResponse(String name, AgentToolResponse toolResponse) {
    openRequests.remove(name);
    Path draft = folder.resolve(name + ".made");
    try {
      if (Files.exists(folder.resolve("new." + name), LinkOption.NOFOLLOW_LINKS)) {
        // Unprivileged alert agents can write to their directory, so a link must not be followed.
        Files.writeString(
            draft,
            toolResponse.exitCode() + "\n" + toolResponse.text() + "\n",
            StandardOpenOption.CREATE_NEW);
        Files.move(draft, folder.resolve(name + ".answer"), StandardCopyOption.ATOMIC_MOVE);
      }
    } catch (IOException e) {
      // The tool reports that there was no response.
    }
  }

  /** Deletes files for which no tool waits any more. */
  private void deleteOlderThan(Instant time) {
    try (DirectoryStream<Path> files = Files.newDirectoryStream(folder)) {
      for (Path each : files) {
        if (Files.getLastModifiedTime(each, LinkOption.NOFOLLOW_LINKS).toInstant().isBefore(time)) {
          delete(each);
        }
      }
    } catch (IOException e) {
      // The next cleanup tries again.
    }
  }

  /**
   * Deletes a file. What cannot be deleted, such as a directory with files, was not written by a
   * tool.
   */
  private static void delete(Path path) {
    try {
      Files.deleteIfExists(path);
    } catch (IOException e) {
      // The file stays and is ignored.
    }
  }

  /** Stops handling requests. */
  @Override
  public void close() {
    watcherThread.shutdownNow();
    writerThread.shutdownNow();
    try {
      watchService.close();
    } catch (IOException e) {
      // There is nothing to lose.
    }
  }
}
