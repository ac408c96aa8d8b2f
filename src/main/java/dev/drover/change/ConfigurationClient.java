package dev.drover.change;

import dev.drover.controller.protocol.ClusterMessage.CommandResponse;
import dev.drover.controller.protocol.OperatorRequest.ApplyConfiguration;
import dev.drover.controller.protocol.OperatorRequest.ConfigurationFile;
import dev.drover.controller.protocol.OperatorRequest.ConfirmConfigurationIndex;
import dev.drover.controller.protocol.OperatorRequest.PreviewConfiguration;
import dev.drover.controller.protocol.ResponseData.CommittedChange;
import dev.drover.controller.state.ConfigurationOverride;
import java.io.IOException;
import java.util.List;
import java.util.function.Consumer;

/**
 * Previews and replaces the configuration of a running cluster, and keeps checkpoints of it.
 *
 * @param isForced whether to accept agents that no node has, and parameters that they do not know
 * @param isRestoring whether the files come from a backup
 * @param warn receives what went wrong without preventing a change
 */
public record ConfigurationClient(
    ClusterSession session,
    ConfigurationCheckpoints checkpoints,
    boolean isForced,
    boolean isRestoring,
    Consumer<String> warn) {
  /**
   * Asks what a file would change.
   *
   * @param overrideChanges the overrides that would be made or removed as well
   * @param isForAdministrators whether a change follows that needs the role {@code administer}
   */
  public CommandResponse preview(
      String name,
      String text,
      List<ConfigurationOverride> overrideChanges,
      boolean isForAdministrators)
      throws IOException {
    return session.send(
        new PreviewConfiguration(
            new ConfigurationFile(name, text, isForced, isRestoring),
            overrideChanges,
            isForAdministrators));
  }

  /** Asks what a whole file would change, and waits for the checks of the cluster's policy too. */
  public CommandResponse previewWithOwnChecks(String name, String text, boolean isForAdministrators)
      throws IOException {
    return session.send(
        new PreviewConfiguration(
            new ConfigurationFile(name, text, isForced, isRestoring),
            List.of(),
            isForAdministrators,
            true));
  }

  /**
   * Keeps the former configuration as a checkpoint, and replaces it by a file.
   *
   * @param expectedIndex the change is rejected unless the configuration has this index
   */
  public CommandResponse apply(
      ShownConfiguration former, String name, String text, long expectedIndex) throws IOException {
    keep(former);
    CommandResponse response =
        session.send(
            new ApplyConfiguration(
                new ConfigurationFile(name, text, isForced, isRestoring), expectedIndex));
    return response.succeeded()
        ? response.withText(
            "applied, the configuration's index is " + requireCommitted(response).index())
        : response;
  }

  /**
   * Makes sure that a configuration is the committed one, before a command reports that it changes
   * nothing. A leader of an older release cannot tell.
   *
   * @throws FailedCommandException if it has changed, or the leader has no majority
   */
  public void requireCurrent(ShownConfiguration shown) throws IOException {
    CommandResponse response = session.send(new ConfirmConfigurationIndex());
    if (!response.result().isUnknownCommand()
        && Long.parseLong(FailedCommandException.requireSuccess(response).text())
            != shown.index()) {
      throw new FailedCommandException(
          CommandResponse.rejected(
              "the configuration was changed concurrently\nhint: run the command again"));
    }
  }

  /** Keeps a configuration, so that it can be restored. A failure must not prevent a change. */
  public void keep(ShownConfiguration configuration) {
    try {
      checkpoints.save(configuration);
    } catch (IOException e) {
      warn.accept("could not save a checkpoint of the configuration: " + e);
    }
  }

  /** Describes the response to a change: an index, and possibly why the change has no effect. */
  public static String describeChange(CommandResponse response) throws IOException {
    CommittedChange change = requireCommitted(response);
    return change.explanation().isEmpty()
        ? "done, the configuration's index is " + change.index()
        : "%s%nThe command is stored, the configuration's index is %d"
            .formatted(change.explanation(), change.index());
  }

  /**
   * Returns the change that a response confirms.
   *
   * @throws IOException if it confirms none
   */
  public static CommittedChange requireCommitted(CommandResponse response) throws IOException {
    CommittedChange change = FailedCommandException.requireSuccess(response).result().change();
    if (change == null) {
      throw new IOException(
          "the leader did not confirm the change\nhint: check the result with `drover status`");
    }
    return change;
  }
}
