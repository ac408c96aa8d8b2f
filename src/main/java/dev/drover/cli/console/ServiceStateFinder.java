package dev.drover.cli.console;

import static dev.drover.cli.console.StatusDocument.all;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toSet;

import dev.drover.cli.console.StatusDocument.Node;
import dev.drover.cli.console.StatusDocument.NotRunning;
import dev.drover.cli.console.StatusDocument.Problem;
import dev.drover.cli.console.StatusDocument.Resource;
import dev.drover.model.problem.ProblemId;
import dev.drover.model.status.InstanceName;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Sums the parts of a service up in one state. */
final class ServiceStateFinder {
  /** By the word in {@code underWay}. A probe changes nothing. */
  private static final Map<String, ServiceState> OPERATIONS =
      Map.of(
          "Starting", ServiceState.STARTING,
          "Stopping", ServiceState.STOPPING,
          "Migrating", ServiceState.MIGRATING,
          "Promoting", ServiceState.PROMOTING,
          "Demoting", ServiceState.DEMOTING);

  private final Set<String> doubtfulNodes;
  private final Set<String> unhealthy;
  private final Set<String> notServing;
  private final Map<String, List<NotRunning>> notRunning;

  ServiceStateFinder(StatusDocument document) {
    // The cluster counts a silent node as online until its grace period ends.
    doubtfulNodes =
        document.status().nodes().stream()
            .filter(node ->
                node.unclean() != null || document.findUnreachableDaemon(node.name()).isPresent())
            .map(Node::name)
            .collect(toSet());
    unhealthy = findSubjects(document, ProblemId.RESOURCE_UNHEALTHY);
    notServing = findSubjects(document, ProblemId.RESOURCE_NOT_SERVING);
    notRunning = all(document.notRunning()).collect(groupingBy(NotRunning::resource));
  }

  private static Set<String> findSubjects(StatusDocument document, ProblemId id) {
    return all(document.problems())
        .filter(problem -> problem.id().equals(id.text()))
        .map(Problem::subject)
        .flatMap(Stream::ofNullable)
        .map(InstanceName::primitiveOf)
        .collect(toSet());
  }

  /** Returns whether nobody knows what runs on a node. */
  boolean isDoubtful(String node) {
    return doubtfulNodes.contains(node);
  }

  ServiceState find(Resource service) {
    List<Resource> parts = service.primitives();
    Optional<ServiceState> disturbance = findDisturbance(parts);
    if (disturbance.isPresent() && !hasServingInstance(service)) {
      return disturbance.get();
    }
    List<NotRunning> missing =
        service.selfAndDescendants().flatMap(part -> all(notRunning.get(part.id()))).toList();
    if (parts.stream().allMatch(part -> part.roles().isEmpty())) {
      return findInactiveState(service, missing);
    } else if (parts.stream().anyMatch(ServiceStateFinder::isActiveTwice)) {
      return ServiceState.ACTIVE_TWICE;
    } else if (missing.stream().anyMatch(each -> Boolean.TRUE.equals(each.lacksPromotion()))) {
      return ServiceState.NOT_PROMOTED;
    } else if (isAmong(notServing, service)) {
      return ServiceState.NOT_SERVING;
    } else if (isAmong(unhealthy, service)) {
      return ServiceState.UNHEALTHY;
    }
    // A clone may have more instances than nodes that are meant for it.
    boolean lacksPart =
        !missing.isEmpty()
            || (!isClone(service) && parts.stream().anyMatch(part -> part.roles().isEmpty()));
    return lacksPart || disturbance.isPresent()
        ? ServiceState.PARTLY_RUNNING
        : ServiceState.RUNNING;
  }

  private Optional<ServiceState> findDisturbance(List<Resource> parts) {
    if (parts.stream().flatMap(part -> part.roles().keySet().stream()).anyMatch(this::isDoubtful)) {
      return Optional.of(ServiceState.UNKNOWN);
    }
    if (parts.stream().anyMatch(part -> part.has("blocked") && part.has("failed"))) {
      return Optional.of(ServiceState.BLOCKED);
    }
    Optional<ServiceState> operation =
        parts.stream()
            .flatMap(part -> Stream.ofNullable(part.underWay()))
            .filter(OPERATIONS::containsKey)
            .map(OPERATIONS::get)
            .findFirst();
    boolean hasFailed =
        parts.stream().anyMatch(part -> part.has("failed") && !part.roles().isEmpty());
    return operation.isEmpty() && hasFailed ? Optional.of(ServiceState.FAILED) : operation;
  }

  /** Returns whether a clone has an undisturbed instance in its highest role. */
  private boolean hasServingInstance(Resource service) {
    String role = service.has("promotable") ? "promoted" : "started";
    return isClone(service)
        && all(service.members())
            .map(Resource::primitives)
            .filter(parts -> !parts.isEmpty() && findDisturbance(parts).isEmpty())
            .anyMatch(parts -> parts.stream().allMatch(part -> part.roles().containsValue(role)));
  }

  private static ServiceState findInactiveState(Resource service, List<NotRunning> missing) {
    if (missing.stream().anyMatch(NotRunning::isStarting)) {
      return ServiceState.WAITING;
    }
    // The first member of a group keeps all others from running.
    boolean isDisabled =
        Stream.of(service, service.primitives().get(0))
            .anyMatch(part -> "stopped".equals(part.targetRole()));
    return isDisabled ? ServiceState.DISABLED : ServiceState.STOPPED;
  }

  private static boolean isActiveTwice(Resource primitive) {
    return primitive.roles().size() > 1;
  }

  private static boolean isClone(Resource service) {
    return service.kind().equals("clone");
  }

  private static boolean isAmong(Set<String> names, Resource service) {
    return service
        .selfAndDescendants()
        .anyMatch(part -> names.contains(InstanceName.primitiveOf(part.id())));
  }
}
