package dev.drover.scheduler.placement;

import dev.drover.model.ResourceKind;
import dev.drover.model.fact.CloneOptions;
import dev.drover.scheduler.placement.PlaceableResource.PlaceableReplica;
import dev.drover.scheduler.sorting.MergeSort;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Places resources of every kind, and shares the helpers that this requires. */
final class PlacementRun {
  /** The maximum depth of colocations to follow, so that the recursion stays within the stack. */
  private static final int MAX_DEPTH = 500;

  final NodeRanking nodeRanking;
  final ColocationScores colocationScores;
  final ColocationApplier colocationApplier;
  final CapacityCheck capacityCheck;
  final NodeAvoidance nodeAvoidance;
  final AllocationScoreRecorder scoreRecorder;
  final ScoreHistory scoreHistory;
  private final PrimitivePlacer primitivePlacer;
  private final ClonePlacer clonePlacer;
  private final BundlePlacer bundlePlacer;
  private int depth;

  PlacementRun(
      NodeRanking nodeRanking, AllocationScoreRecorder scoreRecorder, ScoreHistory scoreHistory) {
    this.nodeRanking = nodeRanking;
    this.scoreRecorder = scoreRecorder;
    this.scoreHistory = scoreHistory;
    this.colocationApplier = new ColocationApplier(nodeRanking);
    this.capacityCheck = new CapacityCheck(nodeRanking, scoreHistory);
    this.nodeAvoidance = new NodeAvoidance(nodeRanking, scoreHistory);
    this.colocationScores = new ColocationScores(nodeRanking, capacityCheck);
    this.primitivePlacer = new PrimitivePlacer(this);
    InstancePlacer instancePlacer = new InstancePlacer(this);
    this.clonePlacer =
        new ClonePlacer(this, instancePlacer, new InstancePromoter(this, instancePlacer));
    this.bundlePlacer = new BundlePlacer(this, instancePlacer);
  }

  /**
   * Places a resource and its descendants, unless that is done or in progress.
   *
   * @param preferred the node to prefer on equal scores, or null
   * @param isFinal whether a resource without a node is to be stopped; if false, the placement can
   *     be undone
   * @return the node, if the whole resource is on one
   * @throws IllegalArgumentException if colocations are nested too deep
   */
  @Nullable CandidateNode place(
      PlaceableResource resource, @Nullable CandidateNode preferred, boolean isFinal) {
    if (depth >= MAX_DEPTH) {
      throw new IllegalArgumentException(
          "colocations are nested more than " + MAX_DEPTH + " deep at resource `" + resource + "`");
    }
    depth++;
    try {
      return placeByKind(resource, preferred, isFinal);
    } finally {
      depth--;
    }
  }

  private @Nullable CandidateNode placeByKind(
      PlaceableResource resource, @Nullable CandidateNode preferred, boolean isFinal) {
    return switch (resource.scheduledResource.kind()) {
      case PRIMITIVE -> primitivePlacer.place(resource, preferred, isFinal);
      case GROUP -> placeGroup(resource, preferred, isFinal);
      case CLONE -> {
        clonePlacer.place(resource, preferred, isFinal);
        yield null;
      }
      case BUNDLE -> {
        bundlePlacer.place(resource, preferred, isFinal);
        yield null;
      }
    };
  }

  private @Nullable CandidateNode placeGroup(
      PlaceableResource group, @Nullable CandidateNode preferred, boolean isFinal) {
    if (!group.isUnassigned || group.isBeingPlaced) {
      return null;
    }
    if (group.members.isEmpty()) {
      group.isUnassigned = false;
      return null;
    }
    group.isBeingPlaced = true;
    scoreRecorder.record(AllocationScoreRecorder.GROUP, group);
    CandidateNode groupNode = null;
    for (PlaceableResource member : List.copyOf(group.members)) {
      CandidateNode node = place(member, preferred, isFinal);
      groupNode = groupNode == null ? node : groupNode;
    }
    group.nextRole = group.members.get(0).nextRole;
    group.isBeingPlaced = false;
    group.isUnassigned = false;
    return group.options.collocated() ? groupNode : null;
  }

  /** Places the primaries that a clone depends on, then its instances, and assigns their roles. */
  private static final class ClonePlacer {
    private final PlacementRun run;
    private final InstancePlacer instancePlacer;
    private final InstancePromoter instancePromoter;

    ClonePlacer(
        PlacementRun run, InstancePlacer instancePlacer, InstancePromoter instancePromoter) {
      this.run = run;
      this.instancePlacer = instancePlacer;
      this.instancePromoter = instancePromoter;
    }

    void place(PlaceableResource clone, @Nullable CandidateNode preferred, boolean isFinal) {
      CloneOptions cloneOptions = clone.scheduledResource.cloneOptions();
      if (!clone.isUnassigned || clone.isBeingPlaced || cloneOptions == null) {
        return;
      }
      clone.isBeingPlaced = true;
      if (cloneOptions.promotable()) {
        instancePromoter.addPromotionScores(clone);
      }
      for (ResourceColocation colocation : ColocationLookup.asDependent(clone)) {
        run.place(colocation.primary(), preferred, isFinal);
      }
      for (ResourceColocation colocation : ColocationLookup.asPrimary(clone)) {
        int[] before = run.scoreHistory.copyScores(clone);
        run.colocationScores.addDependentScores(colocation, clone);
        run.scoreHistory.addChanges(clone, run.nodeRanking.nodes, before, colocation);
      }
      run.scoreRecorder.record(AllocationScoreRecorder.CLONE, clone);
      clone.members = MergeSort.sort(clone.members, instancePlacer.createComparator(clone));
      instancePlacer.place(clone, clone.members, cloneOptions.max(), cloneOptions.nodeMax());
      if (cloneOptions.promotable()) {
        instancePromoter.assignRoles(clone, cloneOptions);
      }
      clone.isUnassigned = false;
      clone.isBeingPlaced = false;
    }
  }

  /** Places a bundle's containers, then the address, connection and bundled instance of each. */
  private static final class BundlePlacer {
    private final PlacementRun run;
    private final InstancePlacer instancePlacer;

    BundlePlacer(PlacementRun run, InstancePlacer instancePlacer) {
      this.run = run;
      this.instancePlacer = instancePlacer;
    }

    void place(PlaceableResource bundle, @Nullable CandidateNode preferred, boolean isFinal) {
      if (bundle.isBeingPlaced) {
        return;
      }
      bundle.isBeingPlaced = true;
      run.scoreRecorder.record(AllocationScoreRecorder.BUNDLE, bundle);
      List<PlaceableResource> containers =
          MergeSort.sort(
              bundle.replicas.stream().map(PlaceableReplica::container).toList(),
              instancePlacer.createComparator(bundle));
      instancePlacer.place(bundle, containers, bundle.replicas.size(), bundle.maxPerNode());
      for (PlaceableReplica replica : bundle.replicas) {
        if (replica.address() != null) {
          run.place(replica.address(), preferred, isFinal);
        }
        if (replica.connection() != null) {
          colocateWithHostConnection(replica.container().assignedNode, replica.connection());
          run.place(replica.connection(), preferred, isFinal);
        }
        placeBundledInstance(replica, isFinal);
      }
      for (PlaceableResource bundled : bundle.members) {
        if (bundled.is(ResourceKind.CLONE)) {
          allowOwnNodesOnly(bundle, bundled);
          run.place(bundled, preferred, isFinal);
        }
      }
      bundle.isBeingPlaced = false;
      bundle.isUnassigned = false;
    }

    /**
     * Colocates a connection with the connection of its host. If a container runs on a remote node,
     * only the node that is connected to this remote node can reach the container.
     */
    private static void colocateWithHostConnection(
        @Nullable CandidateNode host, PlaceableResource connection) {
      if (host != null && host.connection != null) {
        ColocationLookup.add(
            ResourceColocation.implied(
                "#replica-remote-with-host-remote",
                connection,
                host.connection,
                ScoreArrays.INFINITY,
                true));
      }
    }

    /**
     * Restricts a bundled instance to its own container and places it. A ban after failures still
     * applies.
     */
    private void placeBundledInstance(PlaceableReplica replica, boolean isFinal) {
      PlaceableResource instance = replica.instance();
      if (instance == null || instance.parent == null) {
        return;
      }
      for (CandidateNode node : run.nodeRanking.nodes) {
        int score = instance.scores[node.index];
        if (score != ScoreArrays.NO_SCORE) {
          instance.scores[node.index] =
              node == replica.guestNode() && node.allowsScore(score)
                  ? ScoreArrays.INFINITY
                  : ScoreArrays.MINUS_INFINITY;
        }
      }
      instance.parent.isBeingPlaced = true;
      run.place(instance, replica.guestNode(), isFinal);
      instance.parent.isBeingPlaced = false;
    }

    private void allowOwnNodesOnly(PlaceableResource bundle, PlaceableResource bundled) {
      for (CandidateNode node : run.nodeRanking.nodes) {
        if (bundled.scores[node.index] != ScoreArrays.NO_SCORE) {
          boolean isOwnNode =
              bundle.replicas.stream().anyMatch(replica -> replica.guestNode() == node);
          bundled.scores[node.index] = isOwnNode ? 0 : ScoreArrays.MINUS_INFINITY;
        }
      }
    }
  }
}
