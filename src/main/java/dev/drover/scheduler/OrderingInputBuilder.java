package dev.drover.scheduler;

import dev.drover.model.fact.CanBeFenced;
import dev.drover.model.fact.Colocation;
import dev.drover.model.fact.ConnectionPlaced;
import dev.drover.model.fact.FencingRevoked;
import dev.drover.model.fact.GuestNodeDown;
import dev.drover.model.fact.Migrate;
import dev.drover.model.fact.MigrationAllowed;
import dev.drover.model.fact.NodePending;
import dev.drover.model.fact.Online;
import dev.drover.model.fact.RequiresNothing;
import dev.drover.model.fact.StartNotAllowed;
import dev.drover.model.fact.Unclean;
import dev.drover.model.fact.UnrecoverableRemoteNode;
import dev.drover.rules.RuleSession;
import dev.drover.scheduler.facts.DecisionInput;
import dev.drover.scheduler.facts.NodeTable;
import dev.drover.scheduler.ordering.draft.OrderingInput;
import dev.drover.scheduler.ordering.draft.OrderingInput.NodeAvailability;
import dev.drover.scheduler.resources.Placement;
import dev.drover.scheduler.resources.PrimitiveState;
import dev.drover.scheduler.resources.ScheduledResource;
import dev.drover.scheduler.resources.ValuesByResource;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Builds the input for ordering actions from the rules' conclusions. */
final class OrderingInputBuilder {
  private OrderingInputBuilder() {}

  static OrderingInput of(
      DecisionInput decisionInput,
      RuleSession session,
      ValuesByResource<PrimitiveState> primitiveStates,
      Map<String, Placement> placements,
      List<Colocation> colocations) {
    Set<String> migratable = session.values(MigrationAllowed.class, MigrationAllowed::resource);
    Set<String> requiringNothing = session.values(RequiresNothing.class, RequiresNothing::resource);
    Map<String, String> startBlockReasons =
        session.index(
            StartNotAllowed.class,
            StartNotAllowed::resource,
            StartNotAllowed::reason,
            OrderingInputBuilder::alphabeticallyFirst);
    return new OrderingInput(
        decisionInput.resources().roots(),
        decisionInput.resources().byId(),
        statesWithoutAbandonedMigrations(primitiveStates, decisionInput.resources().all(), session),
        placements,
        nodes(decisionInput, session),
        migratable,
        requiringNothing,
        startBlockReasons,
        decisionInput.replicas(),
        colocations);
  }

  /** Removes live migrations from the states if the rules do not continue them. */
  private static ValuesByResource<PrimitiveState> statesWithoutAbandonedMigrations(
      ValuesByResource<PrimitiveState> primitiveStates,
      List<ScheduledResource> scheduledResources,
      RuleSession session) {
    Set<String> ongoingMigrations = new HashSet<>();
    session
        .facts(Migrate.class)
        .forEach(
            fact -> {
              if (fact.alreadyBegun()) {
                ongoingMigrations.add(fact.resource());
              }
            });
    ValuesByResource<PrimitiveState> states = new ValuesByResource<>();
    for (ScheduledResource scheduledResource : scheduledResources) {
      PrimitiveState primitiveState =
          primitiveStates.get(scheduledResource, PrimitiveState.STOPPED);
      boolean continues =
          primitiveState.migrationTarget() == null
              || ongoingMigrations.contains(scheduledResource.id());
      states.put(scheduledResource, continues ? primitiveState : primitiveState.withoutMigration());
    }
    return states;
  }

  private static String alphabeticallyFirst(String a, String b) {
    return a.compareTo(b) <= 0 ? a : b;
  }

  private static Map<String, NodeAvailability> nodes(
      DecisionInput decisionInput, RuleSession session) {
    Set<String> online = session.values(Online.class, Online::node);
    session.facts(ConnectionPlaced.class).forEach(fact -> online.add(fact.node()));
    Set<String> guestsDown = session.values(GuestNodeDown.class, GuestNodeDown::node);
    Set<String> pending = session.values(NodePending.class, NodePending::node);
    Set<String> unclean = session.values(Unclean.class, Unclean::node);
    session.facts(FencingRevoked.class).forEach(fact -> unclean.remove(fact.node()));
    session.facts(UnrecoverableRemoteNode.class).forEach(fact -> unclean.add(fact.node()));
    Set<String> fenceable = session.values(CanBeFenced.class, CanBeFenced::node);
    Map<String, NodeAvailability> nodes = new LinkedHashMap<>();
    for (NodeTable.NodeEntry node : decisionInput.nodes().entries()) {
      nodes.put(
          node.id(),
          new NodeAvailability(
              node.id(),
              node.name(),
              node.kind(),
              online.contains(node.id()),
              pending.contains(node.id()),
              unclean.contains(node.id()),
              guestsDown.contains(node.id()),
              fenceable.contains(node.id()),
              decisionInput.containerOf(node)));
    }
    return nodes;
  }
}
