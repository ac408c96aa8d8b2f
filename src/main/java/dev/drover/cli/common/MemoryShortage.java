package dev.drover.cli.common;

import dev.drover.format.configuration.ConfigurationSize;
import dev.drover.rules.source.InvalidRulesException;
import java.io.PrintWriter;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;

/** Warns of a very large configuration, and explains a command's lack of memory. */
public final class MemoryShortage {
  /** Causes can form a cycle. */
  private static final int MAX_CAUSES = 20;

  private static final AtomicBoolean HAS_LARGE_INPUT = new AtomicBoolean();

  private MemoryShortage() {}

  /** Warns once of a very large input. From then on, the process exits if its heap stays full. */
  public static void watchLargeInputs(PrintWriter err) {
    ConfigurationSize.whenUnusual(primitives -> {
      if (!HAS_LARGE_INPUT.getAndSet(true)) {
        Diagnostics.warning(err, describeSize(primitives));
        FullHeapDetector.start(() -> exit(err));
      }
    });
  }

  private static String describeSize(long primitives) {
    return String.format(
        Locale.ROOT,
        "the configuration has %,d primitives; with more than %,d, a command can take minutes and need gigabytes of memory",
        primitives,
        ConfigurationSize.MAX_USUAL_PRIMITIVES);
  }

  private static void exit(PrintWriter err) {
    Diagnostics.error(err, describe());
    System.exit(ExitCode.INTERNAL_ERROR.number());
  }

  /**
   * Whether a failure means that the heap is too small. If rules exhaust it for an input of usual
   * size, the rule is at fault instead.
   */
  public static boolean explains(Throwable failure) {
    if (failure instanceof InvalidRulesException && !HAS_LARGE_INPUT.get()) {
      return false;
    }
    return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
        .limit(MAX_CAUSES)
        .anyMatch(OutOfMemoryError.class::isInstance);
  }

  static String describe() {
    long megabytes = Runtime.getRuntime().maxMemory() >> 20;
    return "out of memory (the Java heap is limited to %d MB)\nhint: use a smaller input, or allow more memory, as with `DROVER_JAVA_OPTIONS=-Xmx%dg`"
        .formatted(megabytes, 2 * (megabytes / 1024 + 1));
  }
}
