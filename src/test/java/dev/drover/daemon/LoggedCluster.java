package dev.drover.daemon;

import static dev.drover.waiting.Waiting.await;

import java.io.StringWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.awaitility.core.ConditionTimeoutException;
import org.awaitility.pollinterval.PollInterval;

/** A test cluster that keeps the log lines of all nodes. */
class LoggedCluster extends ServiceFiles {
  /** Grows from 20 to 200 ms, because many conditions cost a TLS handshake and a status report. */
  private static final PollInterval POLL =
      (count, previous) -> Duration.ofMillis(20L * Math.min(count, 10));

  public final StringWriter logWriter = new StringWriter();
  Duration timeout = Duration.ofSeconds(90);

  LoggedCluster(Path folder) {
    super(folder);
  }

  /** A condition to wait for. */
  @FunctionalInterface
  public interface Condition {
    boolean holds() throws Exception;
  }

  public boolean isLogged(String text) {
    return log().contains(text);
  }

  /** Returns the number of log lines that contain a text. */
  public long countLogLines(String part) {
    return log().lines().filter(line -> line.contains(part)).count();
  }

  /** Fails unless the log contains these texts in this order. */
  void assertLoggedInOrder(String... parts) {
    String all = log();
    int position = 0;
    for (String part : parts) {
      int found = all.indexOf(part, position);
      if (found < 0) {
        throw new AssertionError("`" + part + "` is missing, or too early, in\n" + all);
      }
      position = found;
    }
  }

  /** Returns the log lines of unexpected exceptions. */
  public List<String> unexpectedErrors() {
    return log().lines().filter(line -> line.startsWith("internal error: ")).toList();
  }

  public String log() {
    return logWriter.toString();
  }

  public void waitUntil(String description, Condition condition) {
    try {
      await()
          .atMost(timeout)
          .pollDelay(Duration.ofMillis(20))
          .pollInterval(POLL)
          .until(condition::holds);
    } catch (ConditionTimeoutException e) {
      throw new AssertionError("waited " + timeout + " for: " + description + "\n" + logWriter, e);
    }
  }
}
