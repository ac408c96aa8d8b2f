package dev.drover.model.status;

import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * The present state of one health check on one node.
 *
 * @param value the latest number that the check has read, in decimal; null if it reads none
 * @param problem why its latest run has failed, without any text of the service; null if it passed
 */
public record CheckState(
    String resource,
    String check,
    String node,
    Verdict verdict,
    @Nullable String value,
    @Nullable String problem) {

  public static CheckState unknown(String resource, String check, String node) {
    return new CheckState(resource, check, node, Verdict.UNKNOWN, null, null);
  }

  /** What the runs of a check have shown, the worst first. */
  public enum Verdict {
    /** It has failed {@code failures} times in a row, and has not recovered since. */
    FAILED,
    /** Its latest run has failed, and that counts. */
    FAILING,
    /** It has not passed since it began, and no failure counts yet. */
    PENDING,
    /** Its node has not answered. */
    UNKNOWN,
    PASSING;

    public String label() {
      return name().toLowerCase(Locale.ROOT);
    }
  }
}
