package dev.drover.change;

import dev.drover.change.ConfigurationStore.ConfigurationText;
import dev.drover.format.InputException;
import dev.drover.format.yaml.YamlNode;
import dev.drover.format.yaml.YamlNodes;
import dev.drover.model.Role;
import dev.drover.model.plan.DefeatedRequest;
import dev.drover.model.status.InstanceName;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.protocol.ResponseData.ChangePreview;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;

/** Waits until a running cluster has carried out a change, and reports where resources run. */
public final class ClusterWait {
  private static final String MONITORING = "Monitoring";

  private final ClusterStore store;
  private List<DefeatedRequest> defeatedRequests = List.of();

  public ClusterWait(ClusterStore store) {
    this.store = store;
  }

  /**
   * Where the resources of a change run.
   *
   * @param lines one for each primitive
   * @param isAsConfigured whether exactly those primitives run that should run
   * @param isCertain whether each that counts as active is known to run properly
   * @param isAnyDisabled whether one is disabled, by itself or with what contains it
   * @param roles the highest role of any of them on each node where one is active
   */
  public record Outcome(
      List<String> lines,
      boolean isAsConfigured,
      boolean isCertain,
      boolean isAnyDisabled,
      Map<String, Role> roles) {}

  /**
   * Waits until nothing is left to do.
   *
   * @return false if the time is over before
   */
  public boolean awaitCompletion(ConfigurationText configuration, Duration timeout)
      throws IOException, InputException {
    return awaitCompletion(configuration, timeout, request -> false);
  }

  /**
   * Waits until nothing is left to do but what holds prevent.
   *
   * @param isOwn selects the requests of the command that waits
   */
  public boolean awaitCompletion(
      ConfigurationText configuration, Duration timeout, Predicate<DefeatedRequest> isOwn)
      throws IOException, InputException {
    return Polling.await(store.timer(), timeout, () -> isCompleted(configuration, isOwn));
  }

  /**
   * Waits until the resources that a change disables have stopped, or nothing is left to do. Other
   * actions may go on, such as a handover that needs one of these resources.
   *
   * @return false if the time is over before
   */
  public boolean awaitStop(ConfigurationChange.Result change, Duration timeout)
      throws IOException, InputException {
    return Polling.await(
        store.timer(),
        timeout,
        () -> {
          defeatedRequests = List.of();
          return areStopped(change.subjects())
              || isCompleted(change.configuration(), change::hasMade);
        });
  }

  private boolean areStopped(Set<String> names) throws InputException {
    try {
      // The primitives of a bundle have other names, but inherit its target role.
      return primitives(readStatus()).stream()
          .filter(resource ->
              "stopped".equals(YamlNodes.getText(resource, "targetRole"))
                  || names.contains(
                      InstanceName.primitiveOf(
                          String.valueOf(YamlNodes.getText(resource, "name")))))
          .noneMatch(
              resource -> YamlNodes.get(resource, "activeOn") != null || hasOperation(resource));
    } catch (IOException leaderChanges) {
      return false;
    }
  }

  /** Returns the command's own requests that holds prevented when the last wait ended. */
  public List<DefeatedRequest> defeatedRequests() {
    return defeatedRequests;
  }

  /**
   * Checks that the operator may request the previews by which completion is detected.
   *
   * @throws FailedCommandException if the cluster rejects them, as it does for the role {@code
   *     read}
   */
  public void requirePermission(ConfigurationText configuration)
      throws IOException, InputException {
    CommandResponse response;
    try {
      response = store.preview(configuration);
    } catch (IOException leaderChanges) {
      return;
    }
    if (response.exitCode() == CommandResponse.REJECTED) {
      throw new FailedCommandException(response);
    }
  }

  /**
   * A preview assumes that running operations succeed. It therefore counts only if the status shows
   * the same idle resources before and after it.
   */
  private boolean isCompleted(ConfigurationText configuration, Predicate<DefeatedRequest> isOwn)
      throws InputException {
    try {
      Optional<Outcome> before = readOutcomeIfIdle();
      if (before.isEmpty()) {
        return false;
      }
      ChangePreview preview = store.preview(configuration).result().preview();
      if (preview == null) {
        return false;
      }
      defeatedRequests = preview.defeated().stream().filter(isOwn).toList();
      return (!preview.hasActions() || hasOnlyDefeatedStops(preview))
          && before.equals(readOutcomeIfIdle());
    } catch (IOException leaderChanges) {
      return false;
    }
  }

  /** A stop that a hold blocks stays in every preview. */
  private boolean hasOnlyDefeatedStops(ChangePreview preview) {
    Set<String> held = new HashSet<>();
    defeatedRequests.forEach(request -> held.addAll(request.primitives()));
    return !preview.disturbed().isEmpty() && held.containsAll(preview.disturbed());
  }

  /** Returns where all resources run; empty while an operation changes one of them. */
  private Optional<Outcome> readOutcomeIfIdle() throws IOException, InputException {
    YamlNode.Mapping status = readStatus();
    Set<String> names = new HashSet<>();
    for (YamlNode.Mapping resource : primitives(status)) {
      if (hasOperation(resource)) {
        return Optional.empty();
      }
      names.add(InstanceName.primitiveOf(String.valueOf(YamlNodes.getText(resource, "name"))));
    }
    return Optional.of(outcome(status, names));
  }

  private static boolean hasOperation(YamlNode.Mapping resource) {
    String operation = YamlNodes.getText(resource, "underWay");
    return operation != null && !operation.equals(MONITORING);
  }

  private YamlNode.Mapping readStatus() throws IOException, InputException {
    return YamlNodes.asMap(YamlNodes.get(store.readStatus(), "status"));
  }

  private static List<YamlNode.Mapping> primitives(YamlNode.Mapping parent) {
    List<YamlNode.Mapping> primitives = new ArrayList<>();
    for (String key : List.of("resources", "members")) {
      for (YamlNode.Mapping resource : YamlNodes.mapItems(YamlNodes.get(parent, key))) {
        primitives.addAll(
            "primitive".equals(YamlNodes.getText(resource, "kind"))
                ? List.of(resource)
                : primitives(resource));
      }
    }
    return primitives;
  }

  /** Returns the resources that are active or starting, or have such a member. */
  Set<String> findActiveResources() throws IOException, InputException {
    Set<String> names = new HashSet<>();
    YamlNodes.mapItems(YamlNodes.get(readStatus(), "resources"))
        .forEach(resource -> addIfActive(resource, names));
    return names;
  }

  private static boolean addIfActive(YamlNode.Mapping resource, Set<String> names) {
    boolean isActive = YamlNodes.get(resource, "activeOn") != null || hasOperation(resource);
    for (YamlNode.Mapping member : YamlNodes.mapItems(YamlNodes.get(resource, "members"))) {
      isActive |= addIfActive(member, names);
    }
    if (isActive) {
      names.add(primitiveIn(resource, "name"));
    }
    return isActive;
  }

  /** Returns where some resources run now. */
  public Outcome outcome(Set<String> names) throws IOException, InputException {
    YamlNode.Mapping report = store.readStatus();
    return outcome(
        YamlNodes.asMap(YamlNodes.get(report, "status")),
        YamlNodes.mapItems(YamlNodes.get(report, "failures")),
        names);
  }

  static Outcome outcome(YamlNode.Mapping status, Set<String> names) {
    return outcome(status, List.of(), names);
  }

  private static Outcome outcome(
      YamlNode.Mapping status, List<YamlNode.Mapping> failures, Set<String> names) {
    Set<String> runningClones = findRunningWherePossible(status, failures);
    List<String> lines = new ArrayList<>();
    Map<String, Role> roles = new HashMap<>();
    boolean isAsConfigured = true;
    boolean isCertain = true;
    boolean isAnyDisabled = false;
    for (YamlNode.Mapping resource : primitives(status)) {
      String name = String.valueOf(YamlNodes.getText(resource, "name"));
      if (!names.contains(InstanceName.primitiveOf(name))) {
        continue;
      }
      boolean isDisabled = "stopped".equals(YamlNodes.getText(resource, "targetRole"));
      isAnyDisabled |= isDisabled;
      if (YamlNodes.get(resource, "activeOn") instanceof YamlNode.Mapping nodes) {
        boolean isPromoted = false;
        for (String node : nodes.entries().keySet()) {
          Role role =
              Role.parse(String.valueOf(YamlNodes.getText(nodes, node))).orElse(Role.UNKNOWN);
          roles.merge(node, role, BinaryOperator.maxBy(Comparator.<Role>naturalOrder()));
          isPromoted |= role == Role.PROMOTED;
        }
        Optional<String> problem = findProblem(status, resource, nodes.entries().keySet());
        isCertain &= problem.isEmpty();
        isAsConfigured &= problem.isEmpty() && !isDisabled;
        String operation = String.valueOf(YamlNodes.getText(resource, "underWay"));
        String activity =
            "%s %s on %s%s"
                .formatted(
                    name,
                    hasOperation(resource) ? "is " + operation.toLowerCase(Locale.ROOT) : "runs",
                    String.join(", ", nodes.entries().keySet()),
                    isPromoted ? " (Promoted)" : "");
        lines.add(
            problem.map(text -> name + " " + text + ": see `drover status`").orElse(activity));
      } else if (isDisabled) {
        lines.add(name + " is stopped");
      } else if (runningClones.contains(InstanceName.primitiveOf(name))) {
        lines.add(name + " has no node to run on");
      } else {
        isAsConfigured = false;
        lines.add(name + " does not run: see `drover status`");
      }
    }
    return new Outcome(lines, isAsConfigured, isCertain, isAnyDisabled, roles);
  }

  /**
   * Returns the primitives that have an active instance, and have failed on no available node that
   * lacks one. Unique instances do not replace each other, and are left out.
   */
  private static Set<String> findRunningWherePossible(
      YamlNode.Mapping status, List<YamlNode.Mapping> failures) {
    Map<String, Set<String>> hosts = new HashMap<>();
    for (YamlNode.Mapping resource : primitives(status)) {
      if (YamlNodes.get(resource, "activeOn") instanceof YamlNode.Mapping nodes
          && !hasFlag(resource, "unique")) {
        hosts
            .computeIfAbsent(primitiveIn(resource, "name"), first -> new HashSet<>())
            .addAll(nodes.entries().keySet());
      }
    }
    List<String> available =
        YamlNodes.mapItems(YamlNodes.get(status, "nodes")).stream()
            .filter(node -> "true".equals(YamlNodes.getText(node, "online")))
            .filter(node -> !hasFlag(node, "standby") || hasFlag(node, "standby-on-fail"))
            .map(node -> String.valueOf(YamlNodes.getText(node, "name")))
            .toList();
    for (YamlNode.Mapping failure : failures) {
      String primitive = primitiveIn(failure, "resource");
      String node = String.valueOf(YamlNodes.getText(failure, "node"));
      if (available.contains(node) && !hosts.getOrDefault(primitive, Set.of()).contains(node)) {
        hosts.remove(primitive);
      }
    }
    return hosts.keySet();
  }

  private static String primitiveIn(YamlNode.Mapping item, String key) {
    return InstanceName.primitiveOf(String.valueOf(YamlNodes.getText(item, key)));
  }

  private static boolean hasFlag(YamlNode.Mapping item, String flag) {
    return YamlNodes.textItems(YamlNodes.get(item, "flags")).contains(flag);
  }

  /** Returns why a resource that counts as active on some nodes is not known to run properly. */
  private static Optional<String> findProblem(
      YamlNode.Mapping status, YamlNode.Mapping resource, Set<String> nodes) {
    List<String> flags = YamlNodes.textItems(YamlNodes.get(resource, "flags"));
    String places = String.join(", ", nodes);
    if (flags.contains("failed")) {
      String blocked = flags.contains("blocked") ? ", and is blocked" : "";
      return Optional.of("has failed on " + places + blocked);
    }
    if (nodes.size() > 1 && flags.contains("blocked")) {
      return Optional.of("is active on " + places + ", and is blocked");
    }
    return YamlNodes.mapItems(YamlNodes.get(status, "nodes")).stream()
        .filter(node -> YamlNodes.getText(node, "unclean") != null)
        .filter(node -> !"true".equals(YamlNodes.getText(node, "online")))
        .map(node -> String.valueOf(YamlNodes.getText(node, "name")))
        .filter(nodes::contains)
        .findFirst()
        .map(node -> "was last seen on " + node + ", which is lost");
  }
}
