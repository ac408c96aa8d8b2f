package dev.drover.change;

import dev.drover.change.ConfigurationChange.Mode;
import dev.drover.change.ConfigurationChange.Result;
import dev.drover.change.ConfigurationChange.Target;
import dev.drover.change.ConfigurationStore.ConfigurationText;
import dev.drover.change.edit.ConfigurationEdit;
import dev.drover.change.edit.LocationChanges;
import dev.drover.format.InputException;
import dev.drover.format.cib.PacemakerMoves;
import dev.drover.model.AgentId;
import dev.drover.model.DurationFormat;
import dev.drover.model.Role;
import dev.drover.model.Score;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.ResourceConfig;
import dev.drover.model.plan.ClusterAssessment;
import dev.drover.model.plan.DefeatedRequest;
import dev.drover.model.status.ClusterState;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.protocol.LocationRequest;
import dev.drover.protocol.NameCheck;
import dev.drover.protocol.OperatorRequest.ChangeLocation;
import dev.drover.scheduler.Scheduler;
import dev.drover.state.ConfigurationOverride;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Moves or bans a resource, or clears that: by constraints in a file, by overrides in a running
 * cluster.
 */
public record LocationChange(LocationRequest request) {
  /** Returns the change of a file. The state in the file says where the resource runs. */
  public ConfigurationEdit toEdit(ClusterState state, Supplier<Scheduler> scheduler)
      throws FailedCommandException {
    Instant now = Instant.now();
    Supplier<ClusterAssessment> assessment = () -> scheduler.get().decide(state, now).assessment();
    try {
      if (request.score() == null) {
        request.checkNames(state.configuration(), assessment);
        return document -> {
          new LocationChanges(document)
              .removeConstraints(
                  PacemakerMoves.findIds(
                      document.configuration(), request.resource(), request::clears));
          document.addSubject(request.resource());
        };
      }
      if (request.isDeparture()) {
        request.checkNames(state.configuration(), assessment);
        throw new IllegalArgumentException(
            "a move without a node needs a running cluster, which ends its ban\nhint: name a node, add `--for`, or use `drover resource ban`");
      }
      ConfigurationOverride location = request.toOverride(state.configuration(), assessment, now);
      return document -> new LocationChanges(document).moveOrBan(location);
    } catch (IllegalArgumentException invalid) {
      throw new FailedCommandException(
          CommandResponse.invalid(String.valueOf(invalid.getMessage())));
    }
  }

  /** Sends the request to a running cluster. */
  public Result send(ClusterStore store, Mode mode) throws IOException, InputException {
    return send(store, mode, CommandGuard.NONE);
  }

  /** Does the same, unless a guard rejects a change that could stop a service. */
  public Result send(ClusterStore store, Mode mode, CommandGuard guard)
      throws IOException, InputException {
    ConfigurationText present = store.read();
    if (request.isDeparture() && store.shown().isFromOlderLeader()) {
      // That leader would never end the ban.
      return new LocationChange(
              new LocationRequest(
                  request.resource(),
                  null,
                  request.score(),
                  request.role(),
                  LocationRequest.DEPARTURE_LIMIT))
          .send(store, mode, guard);
    }
    Set<String> subjects = subjects(present);
    Configuration configuration = present.readState().configuration();
    // No service goes down with a device, so only a preview shows that a node loses its fencing.
    boolean previewsOnlyToWarn = !mode.needsPreview() && restrictsFencingDevice(configuration);
    ConfigurationChange change =
        new ConfigurationChange(store, previewsOnlyToWarn ? mode.withEffect() : mode);
    var expiry = Stream.ofNullable(request.duration()).map(DurationFormat::format);
    Target target = new Target(present, subjects, expiry.map("expires after "::concat).toList());
    if (!subjects.isEmpty() && isInEffect(store.overrides(), configuration)) {
      return change.unchanged(target);
    }
    Optional<CommandResponse> rejection =
        request.score() == null ? Optional.empty() : guard.check(new ChangeLocation(request, true));
    if (rejection.isPresent()) {
      return change.rejected(target, rejection.get());
    }
    Result result =
        change.carryOut(
            target,
            () -> preview(store, previewsOnlyToWarn),
            () -> store.commit(new ChangeLocation(request, false)));
    // The leader also clears constraints of the file.
    return result.isApplied() ? result.with(subjects, store.read()) : result;
  }

  private boolean restrictsFencingDevice(Configuration configuration) {
    return request.score() != null
        && configuration.findResource(request.resource()).stream()
            .flatMap(ResourceConfig::selfAndDescendants)
            .flatMap(each -> Stream.ofNullable(each.agent()))
            .anyMatch(AgentId::isFenceDevice);
  }

  private CommandResponse preview(ClusterStore store, boolean ignoresFailure) throws IOException {
    CommandResponse response = store.request(new ChangeLocation(request, true));
    return ignoresFailure && !response.succeeded() ? CommandResponse.ok("") : response;
  }

  /** Returns whether the same request was carried out already. If in doubt, the leader decides. */
  private boolean isInEffect(List<ConfigurationOverride> overrides, Configuration configuration) {
    List<ConfigurationOverride> locations =
        overrides.stream()
            .filter(each ->
                each.kind() == ConfigurationOverride.Kind.LOCATION
                    && each.target().equals(request.resource()))
            .toList();
    String node = request.node();
    if (request.score() != null) {
      return node != null
          && request.duration() == null
          && locations.contains(
              new ConfigurationOverride(
                      ConfigurationOverride.Kind.LOCATION,
                      request.resource(),
                      node,
                      String.valueOf(request.score()))
                  .withRole(request.role()));
    }
    if (request.role() != null || (node != null && configuration.findNode(node).isEmpty())) {
      return false;
    }
    boolean mayClearLocation =
        locations.stream().anyMatch(each -> request.clears(each.name(), each.role()));
    return !mayClearLocation
        && PacemakerMoves.findIds(configuration, request.resource(), request::clears).isEmpty();
  }

  /** Returns the resource with its members. */
  public Set<String> subjects(ConfigurationText configuration) throws IOException, InputException {
    return configuration
        .readState()
        .configuration()
        .findResource(request.resource())
        .map(NameCheck::namesWithin)
        .orElse(Set.of());
  }

  /**
   * Returns whether the resource is where the request wants it.
   *
   * @param before the highest role of the resource on each node before the request
   * @param after the same after the cluster has finished
   */
  public boolean isAchieved(Map<String, Role> before, Map<String, Role> after) {
    Score score = request.score();
    if (score == null) {
      return true;
    }
    Set<String> nodes = nodesWithRole(after);
    String node = request.node();
    if (node != null) {
      return nodes.contains(node) == score.isPositive();
    }
    boolean hasLeft = nodesWithRole(before).stream().noneMatch(nodes::contains);
    return hasLeft && (score.isNegative() || !nodes.isEmpty());
  }

  /** Returns whether a request about the resource is one that this change makes. */
  public boolean makes(DefeatedRequest defeated) {
    Score score = request.score();
    String node = request.node();
    if (score == null) {
      return false;
    }
    return node != null && score.isPositive()
        ? defeated.kind() == DefeatedRequest.Kind.MOVE
        : defeated.kind() == DefeatedRequest.Kind.BAN
            && (node == null || node.equals(defeated.node()));
  }

  private Set<String> nodesWithRole(Map<String, Role> roles) {
    return roles.entrySet().stream()
        .filter(entry -> request.role() == null || entry.getValue() == request.role())
        .map(Map.Entry::getKey)
        .collect(Collectors.toSet());
  }
}
