package dev.drover.change;

import dev.drover.change.ConfigurationChange.Result;
import dev.drover.change.ConfigurationChange.Status;
import dev.drover.change.ConfigurationStore.ConfigurationText;
import dev.drover.format.InputException;
import dev.drover.model.Role;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.ResourceSet;
import dev.drover.model.config.TicketConstraint;
import dev.drover.protocol.NameCheck;
import dev.drover.protocol.OperatorRequest.SetTicket;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Changes a ticket of a running cluster, and finds out whether its resources have followed. */
public final class TicketChange {
  /** A resource with its members, of which perhaps only the promoted role needs the ticket. */
  private record Dependent(Set<String> names, boolean isOnlyPromotion) {}

  private final ClusterStore store;
  private final SetTicket request;
  private final ConfigurationText text;
  private final List<Dependent> dependents = new ArrayList<>();

  /** Reads which resources need the ticket, and changes nothing yet. */
  public TicketChange(ClusterStore store, SetTicket request) throws IOException, InputException {
    this.store = store;
    this.request = request;
    this.text = store.read();
    Configuration configuration = text.readState().configuration();
    configuration.tickets().stream()
        .filter(constraint -> constraint.ticket().equals(request.ticket()))
        .forEach(constraint -> addDependents(configuration, constraint));
  }

  private void addDependents(Configuration configuration, TicketConstraint constraint) {
    String resource = constraint.resource();
    if (resource != null) {
      addNamed(configuration, resource, constraint.role());
    }
    for (ResourceSet set : constraint.sets()) {
      set.resources().forEach(name -> addNamed(configuration, name, set.role()));
    }
  }

  /** Adds a resource, or those of a tag or template. */
  private void addNamed(Configuration configuration, String name, @Nullable Role role) {
    List<String> ids = configuration.tags().getOrDefault(name, List.of(name));
    configuration
        .allResources()
        .filter(each -> ids.contains(each.id()) || name.equals(each.template()))
        .map(each -> new Dependent(NameCheck.namesWithin(each), role == Role.PROMOTED))
        .forEach(dependents::add);
  }

  /** Sends the change, and returns when the cluster has stored it. */
  public Result send() throws IOException, InputException {
    Set<String> subjects =
        dependents.stream().flatMap(each -> each.names().stream()).collect(Collectors.toSet());
    return new Result(0, Status.APPLIED, store.send(request), "", null, List.of(), subjects, text);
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
