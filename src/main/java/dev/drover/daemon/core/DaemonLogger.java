package dev.drover.daemon.core;

import dev.drover.controller.dispatch.EventLine;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/** Logs the events and problems of a daemon. {@link LogOutput} decides where they appear. */
public final class DaemonLogger {
  /** Port: receives each line of the log. */
  @FunctionalInterface
  private interface Output {
    void write(Level level, String line, @Nullable Throwable error);
  }

  private final Output output;

  /** Creates a logger that writes to the log of this process. */
  public DaemonLogger() {
    Logger logger = LoggerFactory.getLogger(LogOutput.LOGGER_NAME);
    this.output = (level, line, error) -> logger.atLevel(level).setCause(error).log(line);
  }

  /** Creates a logger that writes plain lines, so that tests can read them. */
  public DaemonLogger(PrintWriter out) {
    this.output =
        (level, line, error) -> {
          if (level != Level.DEBUG) {
            print(out, line, error);
          }
        };
  }

  private static void print(PrintWriter out, String line, @Nullable Throwable error) {
    synchronized (out) {
      out.println(line);
      if (error != null) {
        error.printStackTrace(out);
      }
      out.flush();
    }
  }

  /** Logs an event. */
  public void log(String line) {
    output.write(Level.INFO, line, null);
  }

  /** Logs a problem that an operator should look at. */
  public void warn(String line) {
    output.write(Level.WARN, line, null);
  }

  /** Logs a detail that is usually left out. */
  public void debug(String line) {
    output.write(Level.DEBUG, line, null);
  }

  /** Logs an event of the cluster with the decision that it belongs to. */
  public void log(EventLine event) {
    output.write(event.isProblem() ? Level.WARN : Level.INFO, event.logText(), null);
  }

  /** Logs a bug in Drover with its stack trace. */
  public void logInternalError(Throwable error) {
    output.write(Level.ERROR, "internal error: " + error, error);
  }

  /**
   * Switches on the log of this process, which goes to standard error, one line for each event.
   *
   * <p>Systemd adds the time. Lines of Drover show their level only if it is not info; lines of
   * libraries also name the class.
   */
  public static final class LogOutput {
    /** The name of Drover's own logger. */
    static final String LOGGER_NAME = "drover";

    private static final String PROPERTY_PREFIX = "org.slf4j.simpleLogger.";

    /** The levels by logger; system properties of the same names take precedence. */
    private static final Map<String, String> LEVELS =
        Map.of(
            "defaultLogLevel",
            "warn",
            "log." + LOGGER_NAME,
            "info",
            // They repeat that a member is unreachable every five seconds, and Drover logs it
            // itself.
            "log.org.apache.ratis.grpc.server.GrpcLogAppender",
            "error",
            "log.org.apache.ratis.grpc.server.GrpcServerProtocolService",
            "error",
            // Netty makes ids of the hardware address; without one, random ids do as well.
            "log.io.netty.util.internal.MacAddressUtil",
            "error",
            "log.org.apache.ratis.thirdparty.io.netty.util.internal.MacAddressUtil",
            "error");

    private LogOutput() {}

    /** Switches on the log. Has no effect once the first logger was created. */
    public static void enable() {
      LEVELS.forEach((name, level) -> {
        if (System.getProperty(PROPERTY_PREFIX + name) == null) {
          System.setProperty(PROPERTY_PREFIX + name, level);
        }
      });
      // SLF4J's simple back end always writes the level, and keeps the stream that it finds first.
      PrintStream standardError = System.err;
      System.setErr(new EventLineStream(standardError));
      try {
        LoggerFactory.getILoggerFactory();
      } finally {
        System.setErr(standardError);
      }
    }

    /** Writes each message as one line, without what all lines of Drover have in common. */
    static final class EventLineStream extends PrintStream {
      private static final Pattern COMMON_PREFIX =
          Pattern.compile("^(?:INFO |([A-Z]+ ))(?:" + LOGGER_NAME + " - )?");
      private static final Pattern LINE_BREAK = Pattern.compile("\\s*\\R\\s*");

      EventLineStream(OutputStream out) {
        super(out, true, StandardCharsets.UTF_8);
      }

      @Override
      public void println(@Nullable String message) {
        String line = COMMON_PREFIX.matcher(String.valueOf(message)).replaceFirst("$1");
        // one write, because several processes may share the file
        print(LINE_BREAK.matcher(line.strip()).replaceAll("; ") + "\n");
      }
    }
  }
}
