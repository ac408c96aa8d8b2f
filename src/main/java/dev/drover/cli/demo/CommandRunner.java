package dev.drover.cli.demo;

import java.io.IOException;
import java.io.PrintWriter;
import java.time.Instant;
import java.util.List;

/** Port: runs {@code drover} commands against the demo cluster. */
public interface CommandRunner {
  /** An event of the cluster, with its log index. */
  record Event(long index, Instant time, String text) {}

  /**
   * Runs a command.
   *
   * @param arguments the command without {@code drover}, such as {@code node standby node1}
   * @param out receives output and errors
   * @return the exit code; 0 for success
   */
  int run(List<String> arguments, PrintWriter out);

  /**
   * Returns new events, one per line as {@code INDEX TIME TEXT}. Times have the format of ISO 8601
   * in UTC.
   *
   * @param afterIndex the index of the last known event; 0 for all events
   * @throws IOException if no member answers or no member leads
   */
  List<Event> events(long afterIndex) throws IOException;

  /** Starts the web console unless it runs already, and returns its address. */
  String startConsole() throws IOException;
}
