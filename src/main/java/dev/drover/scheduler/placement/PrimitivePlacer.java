package dev.drover.scheduler.placement;

import dev.drover.model.Role;
import dev.drover.scheduler.placement.PlacementInput.PlacementRestriction;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Places one primitive by its colocations, its scores and the node ranking. */
final class PrimitivePlacer {
  private final PlacementRun run;
  private final NodeRanking nodeRanking;

  PrimitivePlacer(PlacementRun run) {
    this.run = run;
    this.nodeRanking = run.nodeRanking;
  }

  @Nullable CandidateNode place(
      PlaceableResource resource, @Nullable CandidateNode preferred, boolean isFinal) {
    if (resource.parent != null && !resource.parent.isBeingPlaced) {
      run.place(resource.parent, preferred, isFinal);
    }
    if (!resource.isUnassigned) {
      return resource.assignedNode;
    }
    if (resource.isBeingPlaced) {
      return null;
    }
    resource.isBeingPlaced = true;
    applyColocations(resource);
    run.scoreHistory.recordTotals(resource, nodeRanking.nodes);
    if (resource.nextRole == Role.STOPPED) {
      NodeAssigner.banEverywhere(resource);
    } else if (resource.options.frozen() && resource.nextRole.compareTo(resource.currentRole) > 0) {
      resource.nextRole = resource.currentRole;
    }
    run.scoreRecorder.record(AllocationScoreRecorder.PRIMITIVE, resource);
    assignNode(resource, preferred, isFinal);
    resource.isBeingPlaced = false;
    updateConnectedNodes(resource);
    return resource.assignedNode;
  }

  /** Applies mandatory colocations first, so that as many as possible are met. */
  private void applyColocations(PlaceableResource resource) {
    List<ResourceColocation> asDependent = ColocationLookup.asDependent(resource);
    List<ResourceColocation> asPrimary = ColocationLookup.asPrimary(resource);
    for (boolean mandatory : new boolean[] {true, false}) {
      for (ResourceColocation colocation : asDependent) {
        if (colocation.isMandatory() == mandatory) {
          int[] scoresBefore = run.scoreHistory.copyScores(resource);
          applyColocation(resource, colocation);
          run.scoreHistory.addChanges(resource, nodeRanking.nodes, scoresBefore, colocation);
        }
      }
      for (ResourceColocation colocation : asPrimary) {
        if (colocation.isMandatory() == mandatory) {
          int[] scoresBefore = run.scoreHistory.copyScores(resource);
          run.colocationScores.addDependentScores(colocation, resource);
          run.scoreHistory.addChanges(resource, nodeRanking.nodes, scoresBefore, colocation);
        }
      }
    }
  }

  /**
   * Applies a colocation. If it is optional or only about a role, it is undone if it would leave no
   * node available.
   */
  private void applyColocation(PlaceableResource resource, ResourceColocation colocation) {
    boolean mayBeUndone =
        colocation.dependentRole() == Role.PROMOTED
            || (colocation.score() < 0 && !colocation.isMandatory());
    int[] scoresBefore = mayBeUndone ? resource.scores.clone() : resource.scores;
    if (colocation.primary().isUnassigned) {
      run.place(colocation.primary(), null, true);
    }
    run.colocationApplier.apply(resource, colocation.primary(), colocation);
    if (mayBeUndone && !nodeRanking.hasAvailableNode(resource.scores)) {
      resource.scores = scoresBefore;
    }
  }

  private void assignNode(
      PlaceableResource resource, @Nullable CandidateNode preferred, boolean isFinal) {
    PlacementRestriction restriction = resource.options.restriction();
    if (restriction instanceof PlacementRestriction.KeepCurrentNode) {
      resource.nextRole = resource.currentRole;
      resource.reason = restriction.reason();
      NodeAssigner.assign(resource, resource.currentNode(), true, isFinal, restriction.reason());
    } else if (restriction instanceof PlacementRestriction.NoNode) {
      NodeAssigner.assign(resource, null, true, isFinal, restriction.reason());
    } else {
      chooseBest(resource, preferred, isFinal);
    }
  }

  private void chooseBest(
      PlaceableResource resource, @Nullable CandidateNode preferred, boolean isFinal) {
    CandidateNode nodeWithMostCapacity = run.capacityCheck.banFromFullNodes(resource);
    run.nodeAvoidance.banFromAvoidedNodes(resource);
    if (resource.nextRole != Role.STOPPED) {
      run.scoreHistory.recordTotals(resource, nodeRanking.nodes);
    }
    if (!resource.isUnassigned) {
      return;
    }
    CandidateNode preferredNode = preferred == null ? nodeWithMostCapacity : preferred;
    CandidateNode best = nodeRanking.findBest(resource);
    CandidateNode chosen = best;
    if (run.nodeAvoidance.mustWait(resource)) {
      chosen = resource.currentNode();
    } else if (best != null
        && preferredNode != null
        && resource.scores[preferredNode.index] >= resource.scores[best.index]
        && nodeRanking.isAvailable(preferredNode, resource.scores)) {
      chosen = preferredNode;
    }
    run.scoreHistory.recordTieBreaks(resource, chosen, nodeRanking);
    NodeAssigner.assign(resource, chosen, false, isFinal, reasonIfNone(resource));
  }

  private String reasonIfNone(PlaceableResource resource) {
    if (resource.nextRole == Role.STOPPED) {
      return "it is to be stopped";
    }
    if (resource.scheduledResource.isRemoved()) {
      return "it is no longer configured";
    }
    boolean hasAvailableNode = nodeRanking.nodes.stream().anyMatch(node -> node.canRun);
    return hasAvailableNode ? "no available node may run it" : "no node is available";
  }

  /** Updates whether resources can run on the remote node behind this connection. */
  private void updateConnectedNodes(PlaceableResource resource) {
    for (CandidateNode node : nodeRanking.nodes) {
      if (node.connection == resource) {
        node.canRun =
            node.properties.canRunIfConnected()
                && resource.assignedNode != null
                && resource.nextRole != Role.STOPPED;
      }
    }
  }
}
