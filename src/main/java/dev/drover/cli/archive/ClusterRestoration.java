package dev.drover.cli.archive;

import dev.drover.cli.common.ExitCode;
import dev.drover.cli.common.OverrideArguments;
import dev.drover.controller.protocol.ClusterMessage.CommandResponse;
import dev.drover.controller.state.ConfigurationOverride;
import dev.drover.controller.state.ConfigurationOverride.Kind;
import dev.drover.daemon.command.check.LocationRequest;
import dev.drover.daemon.command.client.CommandClient.CommandSession;
import dev.drover.format.InputException;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Makes the changes that a restore needs. Meanwhile the cluster is in maintenance, because a part
 * of them could start a resource that the rest keeps stopped.
 */
final class ClusterRestoration {
  private static final ConfigurationOverride MAINTENANCE =
      new ConfigurationOverride(Kind.CLUSTER_OPTION, "", "maintenance-mode", "true");

  private static final ConfigurationOverride NO_MAINTENANCE =
      new ConfigurationOverride(Kind.CLUSTER_OPTION, "", "maintenance-mode", null);

  /** The shortest time for which an override can be made. */
  private static final long MIN_OVERRIDE_MS = 1000;

  private final CommandSession session;
  private final ClusterBackup backup;
  private final Map<String, String> configurationArguments;

  /**
   * Creates a restoration.
   *
   * @param configurationArguments the arguments of {@code config-apply}
   */
  ClusterRestoration(
      CommandSession session, ClusterBackup backup, Map<String, String> configurationArguments) {
    this.session = session;
    this.backup = backup;
    this.configurationArguments = configurationArguments;
  }

  /** Reports that the cluster rejected a change. */
  private static final class RejectedChangeException extends IOException {
    private static final long serialVersionUID = 1L;

    private final int exitCode;

    RejectedChangeException(CommandResponse response) {
      super(response.text());
      this.exitCode = response.exitCode();
    }
  }

  /**
   * Makes all changes.
   *
   * @param present the state that the plan was made for
   * @return a response for people
   */
  CommandResponse run(RestorePlan plan, ClusterBackup present) throws IOException {
    ConfigurationOverride formerMaintenance =
        maintenanceIn(present.overrides()).orElse(NO_MAINTENANCE);
    String index = make(MAINTENANCE);
    try {
      if (!isUnchanged(present)) {
        make(formerMaintenance);
        return CommandResponse.rejected(
            "another operator has changed the cluster meanwhile, so nothing was restored%nMaybe run the command again"
                .formatted());
      }
      if (plan.hasNewRules()) {
        send("policy-apply", backup.rules());
      }
      if (plan.hasNewConfiguration()) {
        Map<String, String> arguments = new HashMap<>(configurationArguments);
        arguments.put("expected", index);
        send("config-apply", arguments);
      }
      for (ConfigurationOverride override : plan.overrides()) {
        if (!isMaintenance(override)) {
          make(override);
        }
      }
      make(maintenanceIn(backup.overrides()).orElse(NO_MAINTENANCE));
    } catch (IOException | InputException failure) {
      int exitCode =
          failure instanceof RejectedChangeException rejected
              ? rejected.exitCode
              : ExitCode.MISSING_SOFTWARE.number();
      return CommandResponse.of(
          exitCode,
          "%s%nAt most a part was restored. The cluster stays in maintenance, so that nothing starts where it should not%nMaybe run the command again, or end that by `drover property unset maintenance-mode`"
              .formatted(failure.getMessage()));
    }
    return CommandResponse.ok("restored");
  }

  private boolean isUnchanged(ClusterBackup present) throws IOException, InputException {
    ClusterBackup now = BackupCommand.parse(sendForResponse(BackupCommand.VERB, Map.of()));
    return now.configuration().equals(present.configuration())
        && now.rules().equals(present.rules())
        && RestorePlan.create(now, present).overrides().stream()
            .allMatch(ClusterRestoration::isMaintenance);
  }

  private static boolean isMaintenance(ConfigurationOverride override) {
    return override.kind() == MAINTENANCE.kind() && override.name().equals(MAINTENANCE.name());
  }

  private static Optional<ConfigurationOverride> maintenanceIn(
      Iterable<ConfigurationOverride> overrides) {
    for (ConfigurationOverride override : overrides) {
      if (isMaintenance(override)) {
        return Optional.of(override);
      }
    }
    return Optional.empty();
  }

  /** Makes or removes an override, unless its time has ended; returns the configuration's index. */
  private String make(ConfigurationOverride override) throws IOException {
    Map<String, String> arguments = OverrideArguments.of(override);
    Long end = override.endsAt();
    if (end == null) {
      return send(override.role() == null ? "amend" : LocationRequest.VERB, arguments);
    }
    long remaining = end - System.currentTimeMillis();
    if (remaining < MIN_OVERRIDE_MS) {
      return "";
    }
    arguments.put("for", Long.toString(remaining));
    return send(override.role() == null ? "amend-for" : LocationRequest.VERB, arguments);
  }

  private String send(String command, Map<String, String> arguments) throws IOException {
    return sendForResponse(command, arguments).text();
  }

  private CommandResponse sendForResponse(String command, Map<String, String> arguments)
      throws IOException {
    CommandResponse response = session.send(command, arguments);
    if (response.exitCode() != ExitCode.OK.number()) {
      throw new RejectedChangeException(response);
    }
    return response;
  }
}
