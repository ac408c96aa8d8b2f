package dev.drover.analysis.observation;

import java.time.DateTimeException;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * What only a node itself knows of its machine.
 *
 * @param certificateEnd the expiry that the node's certificate states, which only a leader of 0.7.0
 *     enforces and reports
 * @param freeBytes the space that is left for the node's data
 * @param dataFolder the directory of that data
 * @param disabledUnit the unit of the daemon, if systemd would not start it at boot
 */
public record NodeCondition(
    Instant certificateEnd, long freeBytes, String dataFolder, @Nullable String disabledUnit) {

  /** The version of this daemon; null if it does not run from a jar. */
  public static final @Nullable String RELEASE =
      NodeCondition.class.getPackage().getImplementationVersion();

  /** Returns the line that the leader reads: the first three values in their order. */
  public String toText() {
    return certificateEnd + " " + freeBytes + " " + dataFolder;
  }

  /** Reads a condition; empty if the text is none. */
  public static Optional<NodeCondition> parse(String text, @Nullable String disabledUnit) {
    String[] values = text.split(" ", 3);
    if (values.length < 3 || !values[1].matches("\\d{1,18}")) {
      return Optional.empty();
    }
    try {
      return Optional.of(
          new NodeCondition(
              Instant.parse(values[0]), Long.parseLong(values[1]), values[2], disabledUnit));
    } catch (DateTimeException invalid) {
      return Optional.empty();
    }
  }
}
