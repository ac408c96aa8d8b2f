package dev.drover.model;

import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Lists the states of Pacemaker and Corosync on a machine. */
public enum PacemakerState {
  /** One of their daemons runs. */
  RUNNING,
  /** None runs, but systemd could start one. */
  UNMASKED,
  /** None runs, and their units are masked or not installed. */
  STOPPED;

  /** Returns the value of the flag. */
  public String text() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** Reads the value of the flag; empty if the state is unknown. */
  public static Optional<PacemakerState> parse(@Nullable String text) {
    return Stream.of(values()).filter(state -> state.text().equals(text)).findFirst();
  }
}
