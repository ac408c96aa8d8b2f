package dev.drover.cli.common;

import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/** A writer for a terminal that shows colours. {@link Highlighter} colours text for no other. */
public final class ColorWriter extends TerminalWriter {
  public ColorWriter(OutputStream stream) {
    super(stream);
  }

  /**
   * Creates a writer for a standard stream. It is a {@code ColorWriter} if the stream is a terminal
   * and the environment allows colour.
   *
   * @param descriptor 1 for standard output, 2 for standard error
   */
  public static PrintWriter open(OutputStream stream, int descriptor) {
    return open(stream, Path.of("/proc/self/fd", Integer.toString(descriptor)), System.getenv());
  }

  static PrintWriter open(OutputStream stream, Path link, Map<String, String> environment) {
    if (!isTerminal(link)) {
      return new PrintWriter(stream, true, StandardCharsets.UTF_8);
    }
    return environment.getOrDefault("NO_COLOR", "").isEmpty()
            && !environment.getOrDefault("TERM", "dumb").equals("dumb")
        ? new ColorWriter(stream)
        : new TerminalWriter(stream);
  }

  /** Creates a writer for which text is formatted and coloured as for another one. */
  public static PrintWriter like(PrintWriter model, OutputStream stream) {
    if (model instanceof ColorWriter) {
      return new ColorWriter(stream);
    }
    return model instanceof TerminalWriter
        ? new TerminalWriter(stream)
        : new PrintWriter(stream, true, StandardCharsets.UTF_8);
  }

  /** Checks one stream, which {@link System#console()} cannot do. */
  private static boolean isTerminal(Path link) {
    try {
      String device = Files.readSymbolicLink(link).toString();
      return device.startsWith("/dev/pts/") || device.startsWith("/dev/tty");
    } catch (IOException unknown) {
      return false;
    }
  }
}
