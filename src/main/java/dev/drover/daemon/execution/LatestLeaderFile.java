package dev.drover.daemon.execution;

import dev.drover.daemon.core.DaemonLogger;
import dev.drover.format.DurableFiles;
import dev.drover.protocol.LeaderToken;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Stores the latest leader term that a worker node has obeyed. After a restart, the node rejects
 * older leaders, even if a message of one of them arrives first. A disk that hangs stops only the
 * thread that writes.
 */
public final class LatestLeaderFile {
  private static final String FILE_NAME = "newest-leader";
  private static final Pattern FORMAT = Pattern.compile("epoch (\\d{1,18}) term (\\d{1,18})\\s*");

  private final Path file;
  private final DaemonLogger daemonLogger;
  private final Executor writer;
  private final AtomicBoolean isWriteQueued = new AtomicBoolean();
  private volatile LeaderToken latestToken;

  /**
   * Reads the file in a node's data directory.
   *
   * @param writer changes the file, one task after the other
   */
  public LatestLeaderFile(Path data, Executor writer, DaemonLogger daemonLogger) {
    this.writer = writer;
    this.file = data.resolve(FILE_NAME);
    this.daemonLogger = daemonLogger;
    this.latestToken = read();
  }

  /**
   * Returns the stored token; {@link LeaderToken#NONE} if there is none, or if it is unreadable.
   */
  public LeaderToken token() {
    return latestToken;
  }

  private LeaderToken read() {
    try {
      String text = Files.readString(file);
      Matcher found = FORMAT.matcher(text);
      if (found.matches()) {
        return new LeaderToken(Long.parseLong(found.group(1)), Long.parseLong(found.group(2)), 0);
      }
      daemonLogger.warn("%s: found `%s`, expected `epoch N term N`".formatted(file, text.strip()));
    } catch (NoSuchFileException e) {
      // this node has never had a leader
    } catch (IOException e) {
      daemonLogger.warn(file + " cannot be read: " + e.getMessage());
    }
    return LeaderToken.NONE;
  }

  /** Stores the token if it has a later term than the stored one. */
  public void update(LeaderToken token) {
    if (token.isSameTerm(latestToken) || token.compareTo(latestToken) < 0) {
      return;
    }
    latestToken = token;
    if (!isWriteQueued.getAndSet(true)) {
      writer.execute(this::write);
    }
  }

  private void write() {
    isWriteQueued.set(false);
    LeaderToken token = latestToken;
    try {
      Files.createDirectories(file.resolveSibling("."));
      String text = "epoch %d term %d%n".formatted(token.epoch(), token.term());
      DurableFiles.write(file, text.getBytes(StandardCharsets.UTF_8));
    } catch (IOException e) {
      daemonLogger.warn(file + " cannot be written: " + e.getMessage());
    }
  }
}
