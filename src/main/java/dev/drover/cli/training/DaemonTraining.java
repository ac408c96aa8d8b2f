package dev.drover.cli.training;

import dev.drover.change.Polling;
import dev.drover.cli.Drover;
import dev.drover.client.CommandClient;
import dev.drover.daemon.core.DaemonLogger;
import dev.drover.daemon.core.DaemonLogger.LogOutput;
import dev.drover.format.InputException;
import dev.drover.format.PackagedText;
import dev.drover.protocol.OperatorRequest;
import dev.drover.protocol.OperatorRequest.ApplyConfiguration;
import dev.drover.protocol.OperatorRequest.ConfigurationFile;
import dev.drover.protocol.OperatorRequest.PreviewConfiguration;
import dev.drover.protocol.OperatorRequest.ShowConfiguration;
import dev.drover.protocol.OperatorRequest.ShowEvents;
import dev.drover.protocol.OperatorRequest.ShowStatus;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.List;

/**
 * Takes a cluster through its start and two failures, so that the launcher can archive the classes
 * that a daemon loads.
 */
public final class DaemonTraining {

  private static final Duration STEP_TIMEOUT = Duration.ofSeconds(90);

  /**
   * Ends a training on a machine that is too busy. Its daemons have loaded most classes by then.
   */
  private static final class StepTimeoutException extends IOException {
    private static final long serialVersionUID = 1L;

    StepTimeoutException(String event) {
      super("expected that %s within %d s".formatted(event, STEP_TIMEOUT.toSeconds()));
    }
  }

  private DaemonTraining() {}

  /** Takes an empty directory, which the caller deletes. */
  public static void main(String[] args) {
    LogOutput.enable();
    DaemonLogger logger = new DaemonLogger();
    int exitCode = 0;
    try {
      train(Path.of(args[0]).toAbsolutePath(), logger);
    } catch (StepTimeoutException late) {
      logger.warn("the training is incomplete: " + late.getMessage());
    } catch (IOException | InputException | GeneralSecurityException | RuntimeException failure) {
      logger.warn("the training has failed: " + failure.getMessage());
      exitCode = 1;
    }
    System.exit(exitCode);
  }

  static void train(Path folder, DaemonLogger logger)
      throws IOException, InputException, GeneralSecurityException {
    try (TrainingCluster cluster = new TrainingCluster(folder, logger)) {
      PrintWriter ignored = new PrintWriter(Writer.nullWriter());
      Drover.run(ignored, ignored, "daemon", "--check", "--site", cluster.siteFile("a").toString());
      for (String member : TrainingCluster.MEMBERS) {
        cluster.start(member);
      }
      CommandClient client = cluster.localClient("c");
      configure(client);
      await("the service starts", () -> Files.exists(cluster.stateFile("a")));

      Files.delete(cluster.stateFile("a"));
      await("the service restarts", () -> Files.exists(cluster.stateFile("a")));

      cluster.stop("a");
      await("the service moves", () -> Files.exists(cluster.stateFile("b")));

      // Unlike the first start, this one reads a log.
      Files.delete(cluster.stateFile("a"));
      cluster.start("a");
      await("the service returns", () -> Files.exists(cluster.stateFile("a")));
      send(client, ShowStatus.full(false));
      send(client, ShowStatus.full(true));
      send(client, new ShowEvents(0, false));
    }
  }

  private static void configure(CommandClient client) throws IOException {
    String text = PackagedText.read(DaemonTraining.class, "cluster.yaml");
    ConfigurationFile file = new ConfigurationFile("cluster.yaml", text, false, false);
    send(client, new ShowConfiguration());
    send(client, new PreviewConfiguration(file, List.of(), true, true));
    send(client, new ApplyConfiguration(file, -1));
  }

  /** Repeats a command while the cluster has no leader. */
  private static void send(CommandClient client, OperatorRequest request) throws IOException {
    await("`" + request.encode().verb() + "` succeeds", () -> succeeds(client, request));
  }

  private static boolean succeeds(CommandClient client, OperatorRequest request) {
    try {
      return client.send(request).succeeded();
    } catch (IOException noAnswer) {
      return false;
    }
  }

  private static void await(String event, Polling.Condition<RuntimeException> condition)
      throws IOException {
    if (!Polling.await(STEP_TIMEOUT, condition)) {
      throw new StepTimeoutException(event);
    }
  }
}
