package dev.drover.daemon.membership;

import dev.drover.daemon.core.DaemonLogger;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Stores when a node last reached a member, so that a restarted daemon knows how long its node has
 * been cut off.
 *
 * <p>The file is not synced to disk, because a record of an earlier boot does not count. A disk
 * that hangs stops only the thread that writes.
 */
public final class LastContactFile {
  private static final String FILE_NAME = "last-contact";

  private static final Pattern FORMAT = Pattern.compile("(\\d{1,15}) ms after boot (.*)\\s*");

  private final Path file;
  private final String machineBootId;
  private final Supplier<Duration> uptime;
  private final Executor writer;
  private final DaemonLogger daemonLogger;

  /** The uptime at the last contact, until it is written. */
  private final AtomicReference<@Nullable Duration> unwrittenContact = new AtomicReference<>();

  /**
   * Creates a view of the file in a directory of the node.
   *
   * @param machineBootId another id for each boot of the machine
   * @param uptime returns the time since that boot
   * @param writer changes the file, one task after the other
   */
  public LastContactFile(
      Path data,
      String machineBootId,
      Supplier<Duration> uptime,
      Executor writer,
      DaemonLogger daemonLogger) {
    this.file = data.resolve(FILE_NAME);
    this.machineBootId = machineBootId;
    this.uptime = uptime;
    this.writer = writer;
    this.daemonLogger = daemonLogger;
  }

  /** Stores that a member is reachable now. Does not wait for the disk. */
  public void store() {
    store(Duration.ZERO);
  }

  /** Stores that a member was reachable some time ago. Does not wait for the disk. */
  public void store(Duration age) {
    if (unwrittenContact.getAndSet(uptime.get().minus(age)) == null) {
      writer.execute(this::writeContact);
    }
  }

  private void writeContact() {
    Duration contact = unwrittenContact.getAndSet(null);
    if (contact == null) {
      return; // deleted meanwhile
    }
    Path draft = file.resolveSibling(FILE_NAME + ".new");
    try {
      Files.createDirectories(file.resolveSibling("."));
      Files.writeString(
          draft, "%d ms after boot %s%n".formatted(contact.toMillis(), machineBootId));
      Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE);
    } catch (IOException e) {
      daemonLogger.warn(file + " cannot be written: " + e.getMessage());
    }
  }

  /**
   * Forgets the last contact, because no service runs on this node any more.
   *
   * @return completes when the file is deleted, or cannot be
   */
  public CompletableFuture<Void> delete() {
    unwrittenContact.set(null);
    return CompletableFuture.runAsync(this::deleteFile, writer);
  }

  private void deleteFile() {
    try {
      Files.deleteIfExists(file);
    } catch (IOException e) {
      daemonLogger.warn(file + " cannot be deleted: " + e.getMessage());
    }
  }

  /** Returns the time since the last contact; empty if there was none since the machine's boot. */
  public Optional<Duration> timeSinceContact() {
    try {
      Matcher stored = FORMAT.matcher(Files.readString(file));
      if (stored.matches() && stored.group(2).strip().equals(machineBootId)) {
        Duration elapsed = uptime.get().minusMillis(Long.parseLong(stored.group(1)));
        return Optional.of(elapsed.isNegative() ? Duration.ZERO : elapsed);
      }
    } catch (NoSuchFileException e) {
      // This node has never reached a member.
    } catch (IOException e) {
      daemonLogger.warn(file + " cannot be read: " + e.getMessage());
    }
    return Optional.empty();
  }
}
