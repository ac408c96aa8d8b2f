package dev.drover.cli.training;

import dev.drover.cli.Drover;
import dev.drover.cli.common.ColorWriter;
import dev.drover.cli.common.SiteOption;
import dev.drover.cli.status.MinimalStatusClient;
import dev.drover.protocol.ClusterMessage.CommandRequest;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.protocol.OperatorRequest.ShowStatus;
import dev.drover.protocol.ResponseData;
import dev.drover.protocol.ResponseData.ChangePreview;
import dev.drover.protocol.ResponseData.CommittedChange;
import dev.drover.protocol.ResponseData.ConfigurationState;
import dev.drover.protocol.socket.CommandSocket;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.List;

/** Loads the classes that commands need when the daemon of this machine answers them. */
final class LocalCommandTraining {
  private static final String CLUSTER =
      "nodes: [a]\nresources:\n  - {primitive: web, agent: 'systemd:web'}\n";

  /** Suits each of the commands. */
  private static final ResponseData DATA =
      new ResponseData(
          new ConfigurationState(1, 0, List.of()),
          new ChangePreview(false, List.of(), List.of()),
          new CommittedChange(1, ""),
          false,
          null);

  private LocalCommandTraining() {}

  /**
   * Runs the commands. None of them writes outside the directory of the site file.
   *
   * @param site the site file of a member without a daemon, in its data directory
   */
  @SuppressWarnings("try") // the commands find the server by its socket
  static void run(Path site) {
    Path directory = site.resolveSibling("");
    PrintWriter ignored = ColorWriter.open(OutputStream.nullOutputStream(), 1);
    try (TrainingSocketServer server =
        new TrainingSocketServer(CommandSocket.in(directory), LocalCommandTraining::respond)) {
      // The first call remembers the route, and the second uses it.
      for (int call = 0; call < 2; call++) {
        Drover.run(
            new MinimalStatusClient(SiteOption.of(site), directory, "status"), ignored, ignored);
      }
      Drover.run(ignored, ignored, "resource", "disable", "web", "--dry-run", "--site=" + site);
      Drover.run(ignored, ignored, "node", "standby", "a", "--dry-run", "--site=" + site);
    } catch (IOException noSocket) {
      // These commands then start more slowly.
    }
  }

  private static CommandResponse respond(CommandRequest request) {
    return CommandResponse.ok(CLUSTER)
        .withData(request.command().equals(ShowStatus.VERB) ? ResponseData.EMPTY : DATA);
  }
}
