package dev.drover.daemon.command;

import dev.drover.controller.protocol.ClusterMessage.CommandResponse;
import dev.drover.controller.protocol.LocationRequest;
import dev.drover.controller.protocol.NameCheck;
import dev.drover.controller.protocol.OperatorRequest.ChangeLocation;
import dev.drover.controller.protocol.ResponseData.ChangePreview;
import dev.drover.controller.protocol.ResponseData.CommittedChange;
import dev.drover.controller.state.ClusterStateSnapshot;
import dev.drover.controller.state.ConfigurationOverride;
import dev.drover.controller.state.LogEntry;
import dev.drover.daemon.command.CommandRouter.LeaderCommandContext;
import dev.drover.daemon.core.NodeContext;
import dev.drover.daemon.messaging.NodeProtocolVersions;
import dev.drover.daemon.rules.ClusterRules;
import dev.drover.format.ShellCommand;
import dev.drover.format.cib.PacemakerMoves;
import dev.drover.format.report.StateReferenceCommands;
import dev.drover.model.Role;
import dev.drover.model.Score;
import dev.drover.model.config.Configuration;
import dev.drover.model.plan.ClusterAssessment;
import dev.drover.model.plan.Decision;
import dev.drover.model.status.ClusterState;
import dev.drover.transport.peer.SiteConfiguration;
import java.util.List;
import java.util.Optional;

/**
 * Moves resources to a node, bans them from one, and ends that again. The response is the index of
 * the configuration. If the command does not have the effect that its name promises, the reason
 * follows on the next lines. On the event loop only.
 */
record LocationCommandHandler(
    NodeContext context,
    StoredConfiguration stored,
    ClusterRules rules,
    NodeProtocolVersions protocolVersions) {

  /** Members keep the role of an override since this version of the protocol. */
  private static final int VERSION_WITH_ROLE = 2;

  /** Carries out or simulates an operator's request. */
  void change(ChangeLocation command, LeaderCommandContext request) {
    LocationRequest location = command.request();
    if (location.score() == null) {
      clear(location, command.isSimulation(), request);
      return;
    }
    if (location.duration() != null) {
      protocolVersions.requireSupported(context.site().memberNames());
    }
    if (location.role() != null) {
      requireVersion(VERSION_WITH_ROLE, "--promoted");
    }
    ConfigurationOverride override =
        location.toOverride(
            request.state().configuration(), () -> assess(request), context.clock().instant());
    if (command.isSimulation()) {
      Decision decision = decide(withChanges(List.of(override)), request);
      List<String> warnings =
          explain(override, decision).map(text -> "warning: " + text).stream().toList();
      request.respond(ChangePreview.responseFor(decision, warnings));
    } else {
      set(override, request);
    }
  }

  private void requireVersion(int version, String option) {
    for (SiteConfiguration.Member member : context.site().members()) {
      if (!protocolVersions.isUnderstoodBy(member.name(), version)) {
        throw new IllegalArgumentException(
            "`%s` runs an older release, which does not support `%s`, or has not reported its release yet%nhint: start or upgrade that member first"
                .formatted(member.name(), option));
      }
    }
  }

  /** Moves a resource to a node, or bans it from one. */
  void set(ConfigurationOverride override, LeaderCommandContext request) {
    Configuration configuration = request.state().configuration();
    NameCheck.checkResource(configuration, override.target());
    NameCheck.checkNode(configuration, override.name());
    Decision decision = decide(withChanges(List.of(override)), request);
    append(List.of(override), request, explain(override, decision).orElse(""));
  }

  /** Returns why a move or ban has no effect; empty if it has. */
  private static Optional<String> explain(ConfigurationOverride override, Decision decision) {
    return decision
        .explanation()
        .explainMove(
            override.target(),
            override.name(),
            Score.parse(String.valueOf(override.value()), Score.ZERO),
            override.role() == Role.PROMOTED)
        .map(StateReferenceCommands::describe);
  }

  /** Returns the effective configuration after changes of its overrides. */
  private Configuration withChanges(List<ConfigurationOverride> changes) {
    return stored.effective(stored.file(), changes);
  }

  private Decision decide(Configuration configuration, LeaderCommandContext request) {
    return rules
        .planner()
        .plan(new ClusterState(configuration, request.state().status()), context.clock().instant())
        .decision();
  }

  private ClusterAssessment assess(LeaderCommandContext request) {
    return decide(request.state().configuration(), request).assessment();
  }

  private void simulate(Configuration configuration, LeaderCommandContext request) {
    request.respond(ChangePreview.responseFor(decide(configuration, request), List.of()));
  }

  /** Ends moves and bans of a resource, also those that Pacemaker's tools left in a CIB. */
  private void clear(LocationRequest location, boolean isSimulation, LeaderCommandContext request) {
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
    List<String> constraints = PacemakerMoves.findIds(configuration, resource, location::clears);
    if (removals.isEmpty() && constraints.isEmpty()) {
      // A resource or node that was removed from the configuration may still have overrides.
      location.checkNames(configuration, () -> assess(request));
    }
    if (isSimulation) {
      Configuration next = withChanges(removals);
      simulate(
          next.withLocations(
              next.locations().stream().filter(each -> !constraints.contains(each.id())).toList()),
          request);
      return;
    }
    if (constraints.isEmpty()) {
      append(removals, request, "");
      return;
    }
    String file = snapshot.configurationName();
    PacemakerMoves.remove(
            constraints, snapshot.configurationText(), text -> stored.read(file, text))
        .ifPresentOrElse(
            text -> replaceFile(snapshot, text, removals, request),
            () ->
                append(
                    removals,
                    request,
                    "the constraint `%s` of the configuration file still decides where `%s` runs%nhint: remove it from the file, and run `drover config apply %s`"
                        .formatted(constraints.get(0), resource, ShellCommand.quote(file))));
  }

  private void replaceFile(
      ClusterStateSnapshot snapshot,
      String text,
      List<ConfigurationOverride> removals,
      LeaderCommandContext request) {
    LogEntry change =
        new LogEntry.ConfigurationChange(
            snapshot.configurationIndex(),
            snapshot.configurationName(),
            text,
            request.requestedBy(),
            context.currentTimeMillis());
    stored
        .appender()
        .append(
            change,
            response -> {
              if (response.exitCode() == CommandResponse.OK && !removals.isEmpty()) {
                append(removals, request, "");
              } else {
                request.respond(response);
              }
            });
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
