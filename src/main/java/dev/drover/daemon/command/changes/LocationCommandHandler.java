package dev.drover.daemon.command.changes;

import dev.drover.analysis.switchover.Departure;
import dev.drover.daemon.command.LeaderCommandContext;
import dev.drover.daemon.command.StoredConfiguration;
import dev.drover.daemon.core.NodeContext;
import dev.drover.daemon.rules.ClusterRules;
import dev.drover.format.ShellCommand;
import dev.drover.format.cib.PacemakerMoves;
import dev.drover.model.config.Configuration;
import dev.drover.model.plan.ClusterAssessment;
import dev.drover.protocol.LocationRequest;
import dev.drover.protocol.OperatorRequest.ApplyConfiguration;
import dev.drover.protocol.OperatorRequest.ChangeLocation;
import dev.drover.protocol.OperatorRequest.ConfigurationFile;
import dev.drover.protocol.OperatorRequest.PreviewConfiguration;
import dev.drover.protocol.ResponseData.CommittedChange;
import dev.drover.state.ClusterStateSnapshot;
import dev.drover.state.ConfigurationOverride;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Moves resources to a node, bans them from one, and ends that again. The response is the index of
 * the configuration. If the command does not have the effect that its name promises, the reason
 * follows on the next lines. On the event loop only.
 */
public final class LocationCommandHandler {

  private final NodeContext context;
  private final CommandForecasts forecasts;
  private final StoredConfiguration stored;
  private final ClusterRules rules;
  private final VerificationHandler verification;

  public LocationCommandHandler(
      NodeContext context,
      StoredConfiguration stored,
      ClusterRules rules,
      VerificationHandler verification,
      CommandForecasts forecasts) {
    this.context = context;
    this.forecasts = forecasts;
    this.stored = stored;
    this.rules = rules;
    this.verification = verification;
  }

  /** Carries out or simulates an operator's request. */
  public void change(ChangeLocation command, LeaderCommandContext request) {
    if (command.request().needsAssessment()) {
      forecasts.decide(
          rules.plannerForReports(),
          request,
          decision -> change(command, decision::assessment, request));
    } else {
      change(
          command,
          () -> {
            throw new IllegalStateException("the request needs no assessment");
          },
          request);
    }
  }

  private void change(
      ChangeLocation command,
      Supplier<ClusterAssessment> assessment,
      LeaderCommandContext request) {
    LocationRequest location = command.request();
    if (location.score() == null) {
      clear(location, command.isSimulation(), assessment, request);
      return;
    }
    if (location.duration() != null || location.role() != null) {
      stored.versions().requireSupported(context.site().memberNames());
    }
    ConfigurationOverride override =
        location.toOverride(request.state().configuration(), assessment, context.clock().instant());
    if (!override.belongsToDeparture()) {
      moveOrBan(override, command.isSimulation(), request);
      return;
    }
    Optional<ConfigurationOverride> earlier =
        Departure.findLastingBan(override, stored.locationOverrides());
    if (earlier.isPresent()) {
      moveOrBan(earlier.get(), command.isSimulation(), request);
    } else {
      forecasts.guardDeparture(
          override, request, () -> moveOrBan(override, command.isSimulation(), request));
    }
  }

  private void moveOrBan(
      ConfigurationOverride override, boolean isSimulation, LeaderCommandContext request) {
    if (isSimulation) {
      verification.preview(
          new PreviewConfiguration(
              fileWith(stored.snapshot().configurationText()), List.of(override), false),
          stored.file(),
          List.of(),
          request);
    } else {
      set(List.of(override), request);
    }
  }

  /**
   * Stores overrides whose names were checked, and responds with the warnings of their forecast.
   */
  public void set(List<ConfigurationOverride> overrides, LeaderCommandContext request) {
    Configuration after = stored.effective(stored.file(), overrides);
    stored.changeOverrides(
        overrides,
        request.requestedBy(),
        forecasts.explaining(after, OverrideAdvice.forCommit(overrides), request));
  }

  /** The file counts as forced, because no finding may prevent a move. */
  private ConfigurationFile fileWith(String text) {
    return new ConfigurationFile(stored.snapshot().configurationName(), text, true, false);
  }

  /** Ends moves and bans of a resource, also those that Pacemaker's tools left in a CIB. */
  private void clear(
      LocationRequest location,
      boolean isSimulation,
      Supplier<ClusterAssessment> assessment,
      LeaderCommandContext request) {
    String resource = location.resource();
    Configuration configuration = stored.replicatedState().current().state().configuration();
    ClusterStateSnapshot snapshot = stored.snapshot();
    List<ConfigurationOverride> removals =
        snapshot.overrides().stream()
            .filter(override -> override.kind() == ConfigurationOverride.Kind.LOCATION)
            .filter(override -> override.target().equals(resource))
            .filter(override -> location.clears(override.name(), override.role()))
            .map(ConfigurationOverride::removal)
            .toList();
    String name = snapshot.configurationName();
    String present = snapshot.configurationText();
    List<String> constraints =
        present.isBlank()
            ? List.of()
            : PacemakerMoves.findIds(stored.read(name, present), resource, location::clears);
    if (removals.isEmpty() && constraints.isEmpty()) {
      // A resource or node that was removed from the configuration may still have overrides.
      location.checkNames(configuration, assessment);
    }
    Optional<String> cleared =
        constraints.isEmpty()
            ? Optional.empty()
            : PacemakerMoves.remove(constraints, present, text -> stored.read(name, text));
    ConfigurationFile file = fileWith(cleared.orElse(present));
    String remaining =
        constraints.isEmpty() || cleared.isPresent()
            ? ""
            : "the constraint `%s` of the configuration file still decides where `%s` runs%nhint: run `drover constraint delete %s`"
                .formatted(constraints.get(0), resource, ShellCommand.quote(constraints.get(0)));
    if (isSimulation) {
      verification.preview(
          new PreviewConfiguration(file, removals, false),
          stored.read(name, file.text()),
          remaining.isEmpty() ? List.of() : List.of("warning: " + remaining),
          request);
    } else if (cleared.isPresent()) {
      var change =
          new ApplyConfiguration(
              file, snapshot.configurationIndex(), removals, stored.statedStops());
      stored.replace(change, request.requestedBy(), request.respond());
    } else if (remaining.isEmpty() && !removals.isEmpty()) {
      set(removals, request);
    } else {
      append(removals, request, remaining);
    }
  }

  /**
   * Appends overrides.
   *
   * @param explanation why they do not have the expected effect; empty if they have it
   */
  private void append(
      List<ConfigurationOverride> overrides, LeaderCommandContext request, String explanation) {
    stored.changeOverrides(
        overrides,
        request.requestedBy(),
        response -> {
          CommittedChange change = response.result().change();
          request.respond(
              change == null
                  ? response
                  : new CommittedChange(change.index(), explanation).toResponse());
        });
  }
}
