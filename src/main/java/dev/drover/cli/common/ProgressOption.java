package dev.drover.cli.common;

import dev.drover.change.ClusterSession;
import dev.drover.change.Polling;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.protocol.OperatorRequest;
import dev.drover.protocol.OperatorRequest.ApplyConfiguration;
import dev.drover.protocol.OperatorRequest.PreviewConfiguration;
import dev.drover.protocol.OperatorRequest.TryChangedChecks;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import picocli.CommandLine.Option;

/** The {@code --progress} option of commands that take several seconds. */
public final class ProgressOption {

  private static final Map<Class<?>, String> CONFIGURATION_STEPS =
      Map.of(
          PreviewConfiguration.class, "Checking the configuration, and simulating its effect",
          TryChangedChecks.class, "Trying the new or changed health checks",
          ApplyConfiguration.class, "Applying the configuration");

  @Option(
      names = "--progress",
      description = "Print each step to standard error, even if that is not a terminal.")
  private boolean isRequested;

  private final Set<String> printedSteps = new HashSet<>();

  /** Prints that a step begins, unless it is a repetition. */
  public void begin(String step, PrintWriter err) {
    if ((isRequested || err instanceof TerminalWriter) && printedSteps.add(step)) {
      err.println(step + " ...");
      err.flush();
    }
  }

  /** Returns a session that prints the steps of a change of the configuration. */
  public ClusterSession follow(ClusterSession session, PrintWriter err) {
    return new ClusterSession() {
      @Override
      public CommandResponse send(OperatorRequest request) throws IOException {
        String step = CONFIGURATION_STEPS.get(request.getClass());
        if (step != null) {
          begin(step, err);
        }
        return session.send(request);
      }

      @Override
      public Polling.Timer timer() {
        return session.timer();
      }

      @Override
      public void close() {
        session.close();
      }
    };
  }
}
