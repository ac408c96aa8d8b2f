package dev.drover.change;

import java.io.IOException;

/** Reports that the leader has rejected a change, because its forecast no longer holds. */
final class OutdatedForecastException extends IOException {
  private static final long serialVersionUID = 1L;

  OutdatedForecastException(String message) {
    super(message);
  }
}
