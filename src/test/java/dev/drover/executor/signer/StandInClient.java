package dev.drover.executor.signer;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.executor.ResourceProcessTag;
import dev.drover.model.signer.DatabaseLayout;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;

/** A real process that keeps the files of a blockchain's client open. */
public final class StandInClient implements AutoCloseable {
  private static final List<String> DATABASE_FILES =
      List.of("LOCK", "LOG", "MANIFEST-000000", "000001.log");

  private final ProcessHandle client;

  /**
   * Starts a client, which is no child of this process, as a service is none of the daemon's.
   *
   * @param resource the resource to which it belongs
   * @param wrapper a command that runs the shell, such as {@code unshare --mount}; may be empty
   * @param script what bash does before it waits
   */
  public StandInClient(String resource, String wrapper, String script) throws IOException {
    ProcessBuilder builder =
        new ProcessBuilder("bash", "-c", "(%s bash -ec \"$SCRIPT\" &); read -r".formatted(wrapper));
    builder.environment().put("SCRIPT", script + "\necho $$; exec sleep 600");
    builder.environment().put(ResourceProcessTag.VARIABLE, resource);
    Process launcher = builder.redirectErrorStream(true).start();
    String line = launcher.inputReader(StandardCharsets.UTF_8).readLine();
    launcher.getOutputStream().close();
    launcher.onExit().join();
    assertThat(line).containsOnlyDigits();
    client = ProcessHandle.of(Long.parseLong(line)).orElseThrow();
    awaitSleep();
  }

  /** While a process replaces its program, the kernel shows an empty environment, so no mark. */
  private void awaitSleep() throws IOException {
    Path entry = Path.of("/proc", Long.toString(client.pid()));
    Instant deadline = Instant.now().plusSeconds(60);
    while (!Files.readString(entry.resolve("comm")).equals("sleep\n")
        || Files.readAllBytes(entry.resolve("environ")).length == 0) {
      assertThat(Instant.now()).as("the client sleeps").isBefore(deadline);
      LockSupport.parkNanos(Duration.ofMillis(1).toNanos());
    }
  }

  /** Returns a script that opens the files which the real client has open in a data directory. */
  public static String open(DatabaseLayout layout, Object directory) {
    List<String> commands = new ArrayList<>();
    for (String file : filesOf(layout)) {
      String path = directory + "/" + file;
      commands.add("mkdir -p \"$(dirname '%1$s')\"; exec {file}>>'%1$s'".formatted(path));
    }
    return String.join("\n", commands);
  }

  /** These are the files of goloop and of CometBFT 0.38, with LevelDB. */
  private static List<String> filesOf(DatabaseLayout layout) {
    return switch (layout) {
      case ICON ->
          Stream.concat(
                  inDatabases("7e055e/db/7e055e"),
                  Stream.of("commit_0", "lock_0", "round_0").map("7e055e/wal/"::concat))
              .toList();
      case COMETBFT ->
          Stream.concat(
                  inDatabases("blockstore.db", "state.db", "evidence.db", "tx_index.db"),
                  Stream.of("cs.wal/wal"))
              .toList();
    };
  }

  private static Stream<String> inDatabases(String... folders) {
    return Stream.of(folders)
        .flatMap(folder -> DATABASE_FILES.stream().map(file -> folder + "/" + file));
  }

  long pid() {
    return client.pid();
  }

  @Override
  public void close() {
    client.destroyForcibly();
  }
}
