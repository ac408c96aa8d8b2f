package dev.drover.change;

import dev.drover.change.ConfigurationChange.Result;
import dev.drover.change.ConfigurationChange.Status;
import dev.drover.change.ConfigurationStore.ConfigurationText;
import dev.drover.format.InputException;
import dev.drover.model.Role;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.ContainerConfig;
import dev.drover.model.config.ResourceConfig;
import dev.drover.model.plan.DefeatedRequest;
import dev.drover.model.status.InstanceName;
import dev.drover.protocol.NameCheck;
import dev.drover.protocol.OperatorRequest.PreviewTicket;
import dev.drover.protocol.OperatorRequest.SetTicket;
import dev.drover.scheduler.constraints.ConstraintNameResolver;
import dev.drover.scheduler.constraints.TicketFacts;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Changes a ticket of a running cluster, and finds out whether its resources have followed. */
public final class TicketChange {
  /** A resource with its members, of which perhaps only the promoted role needs the ticket. */
  private record Dependent(Set<String> names, boolean isOnlyPromotion) {}

  private final ClusterStore store;
  private final SetTicket request;
  private final ConfigurationText text;
  private final List<Dependent> dependents;

  /** Reads which resources need the ticket, and changes nothing yet. */
  public TicketChange(ClusterStore store, SetTicket request) throws IOException, InputException {
    this.store = store;
    this.request = request;
    this.text = store.read();
    Configuration configuration = text.readState().configuration();
    this.dependents =
        TicketFacts.of(configuration, new ConstraintNameResolver(configuration)).stream()
            .filter(need -> need.ticket().equals(request.ticket()))
            .map(need ->
                new Dependent(
                    namesWithin(configuration, need.resource()), need.role() == Role.PROMOTED))
            .toList();
  }

  private static Set<String> namesWithin(Configuration configuration, String id) {
    String name = InstanceName.primitiveOf(id);
    return configuration
        .allResources()
        .filter(each -> each.id().equals(name) || isBundleWithClone(each, name))
        .findFirst()
        .map(NameCheck::namesWithin)
        .orElse(Set.of(name));
  }

  private static boolean isBundleWithClone(ResourceConfig resource, String clone) {
    ContainerConfig bundle = resource.container();
    return bundle != null && clone.equals(bundle.cloneName(resource.id()));
  }

  /** Sends the change, and returns when the cluster has stored it. */
  public Result send(ConfigurationChange.Mode mode) throws IOException, InputException {
    Set<String> subjects =
        dependents.stream().flatMap(each -> each.names().stream()).collect(Collectors.toSet());
    if (mode.isSimulation() || mode.isGuarded()) {
      return new ConfigurationChange(store, mode)
          .carryOut(
              new ConfigurationChange.Target(text, Set.of(), List.of()),
              () -> store.request(new PreviewTicket(request.ticket(), request.state())),
              () -> store.request(request))
          .with(subjects, text);
    }
    String message = store.send(request);
    return new Result(0, Status.APPLIED, message, "", null, findWarnings(), subjects, text);
  }

  /** The change is stored by now, so a failed preview does not fail the command. */
  private List<String> findWarnings() throws InputException {
    try {
      return Stream.ofNullable(store.preview(text).result().preview())
          .flatMap(preview -> preview.defeated().stream())
          .filter(this::makes)
          .map(DefeatedRequest::toWarning)
          .toList();
    } catch (IOException leaderChanges) {
      return List.of();
    }
  }

  /** Returns whether a request is one that this change makes. */
  public boolean makes(DefeatedRequest defeated) {
    return !request.state().equals("granted")
        && defeated.kind() == DefeatedRequest.Kind.TICKET
        && dependents.stream().anyMatch(dependent -> defeated.concerns(dependent.names()));
  }

  /** Whether each enabled dependent uses the ticket if it is granted, and none does otherwise. */
  public boolean isAchieved(ClusterWait clusterWait) throws IOException, InputException {
    for (Dependent dependent : dependents) {
      if (!hasFollowed(dependent, clusterWait.outcome(dependent.names()))) {
        return false;
      }
    }
    return true;
  }

  private boolean hasFollowed(Dependent dependent, ClusterWait.Outcome outcome) {
    boolean usesTicket =
        dependent.isOnlyPromotion()
            ? outcome.roles().containsValue(Role.PROMOTED)
            : !outcome.roles().isEmpty();
    if (!request.state().equals("granted")) {
      return outcome.isCertain() && !usesTicket;
    }
    boolean isDisabled = outcome.isAsConfigured() && outcome.roles().isEmpty();
    return isDisabled || (outcome.isCertain() && usesTicket);
  }
}
