package dev.drover.protocol;

import java.util.Locale;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Says how far the forecast of a preview reaches. */
public enum ForecastScope {
  /** Until the cluster is idle. */
  FULL,
  /** The same, but it gives up early, because it is only shown. */
  BRIEF,
  /** Until the cluster is idle after the change has been undone again, as in a restart. */
  UNDONE;

  /** Returns the argument of a request; null for the default. */
  @Nullable String toArgument() {
    return this == FULL ? null : name().toLowerCase(Locale.ROOT);
  }

  static ForecastScope read(@Nullable String argument) {
    return Stream.of(values())
        .filter(scope -> Objects.equals(scope.toArgument(), argument))
        .findFirst()
        .orElse(FULL);
  }
}
