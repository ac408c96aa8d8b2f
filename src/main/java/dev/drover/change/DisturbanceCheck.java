package dev.drover.change;

import dev.drover.model.Role;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.ResourceConfig;
import dev.drover.model.config.ResourceSet;
import dev.drover.model.plan.Action.ExecutorKind;
import dev.drover.model.plan.Decision;
import dev.drover.model.plan.ResourceAssessment;
import dev.drover.model.plan.StoppedResource;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.InstanceName;
import dev.drover.model.status.ReportedClusterStatus;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.protocol.NameCheck;
import dev.drover.protocol.ResponseData.ChangePreview;
import dev.drover.simulator.preview.DecisionFunction;
import dev.drover.simulator.preview.HandoverPreview;
import dev.drover.simulator.preview.TransitionPreview;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Implements {@code --safe}: rejects a change unless it is known to disturb no other resource. */
public final class DisturbanceCheck {
  private static final int MAX_TRANSITIONS = 10;

  /** The resources that the command names, with their members. */
  private final Set<String> subjects;

  public DisturbanceCheck(Set<String> subjects) {
    this.subjects = subjects;
  }

  /**
   * A state in which nothing is left to do.
   *
   * @param disturbed what stopped or moved on the way there
   * @param inactive the resources that should run or be promoted, but are not
   */
  private record Settled(ClusterState state, List<String> disturbed, List<String> inactive) {}

  /** Checks a leader's preview, and returns the rejection; empty if the change is safe. */
  public Optional<CommandResponse> check(CommandResponse response) {
    ChangePreview preview = response.result().preview();
    return preview == null
        ? cannotTell(
            "the leader runs an older release, which cannot tell what would stop or move\nhint: upgrade it first")
        : checkDisturbed(preview.disturbed());
  }

  /**
   * Checks the change of a file, in which nothing may run yet. The change is simulated from the
   * state in which the cluster settles with the former configuration.
   *
   * @return the rejection; empty if the change is safe
   */
  public Optional<CommandResponse> check(
      DecisionFunction scheduler, ClusterState before, ClusterState after, Instant now) {
    Settled former = settle(scheduler, before, now);
    Settled next = former == null ? null : settle(scheduler, afterEdit(former.state(), after), now);
    if (former == null || next == null) {
      return cannotTell(
          "the simulated cluster does not settle, so `--safe` cannot tell what would stop or move\nhint: run `drover simulate` to see what it does");
    }
    // Such a resource may run in the real cluster, by scores or attributes that agents set there.
    boolean hasHistory =
        before.status().nodes().stream().anyMatch(node -> !node.history().isEmpty());
    List<String> unknown =
        others(former.inactive()).stream()
            .filter(next.inactive()::contains)
            .filter(mayBeAffected(before.configuration(), after.configuration()))
            .toList();
    return checkDisturbed(next.disturbed())
        .or(
            () ->
                hasHistory || unknown.isEmpty()
                    ? Optional.empty()
                    : cannotTell(
                        "`--safe` cannot tell whether `%s` would stop or move, because simulating the file leaves these resources stopped or unpromoted%nhint: run `drover simulate` to see why, or use `--safe` on the running cluster"
                            .formatted(String.join("`, `", unknown))));
  }

  /** Simulates transitions until there is no action left; returns null if that does not happen. */
  private static @Nullable Settled settle(
      DecisionFunction scheduler, ClusterState start, Instant now) {
    ClusterState state = HandoverPreview.withRecords(start, now);
    List<String> disturbed = new ArrayList<>();
    for (int i = 0; i < MAX_TRANSITIONS; i++) {
      Decision decision = scheduler.decide(state, now);
      ChangePreview preview = ChangePreview.of(decision, List.of());
      disturbed.addAll(preview.disturbed());
      TransitionPreview.Result result = TransitionPreview.create(state, decision, List.of(), now);
      if (HandoverPreview.waitsOf(decision).isEmpty()
          && result.executed().stream()
              .allMatch(each -> each.action().kind() == ExecutorKind.PSEUDO)) {
        return new Settled(state, disturbed, inactive(decision));
      }
      state = HandoverPreview.afterWaits(result.stateAfter(), decision);
    }
    return null;
  }

  private static List<String> inactive(Decision decision) {
    Stream<String> unpromoted =
        decision.assessment().resources().stream()
            .filter(ResourceAssessment::promotable)
            .filter(clone -> clone.primitives().noneMatch(each -> each.role() == Role.PROMOTED))
            .flatMap(ResourceAssessment::primitives)
            .filter(instance -> instance.role().isActive())
            .map(ResourceAssessment::id);
    return Stream.concat(
            decision.explanation().stoppedResources().stream()
                .filter(stopped -> !stopped.lacksPromotion())
                .map(StoppedResource::resource),
            unpromoted)
        .toList();
  }

  /**
   * Applies an edit to a settled state. Of the status in a file, commands edit only the tickets.
   */
  private static ClusterState afterEdit(ClusterState settled, ClusterState edited) {
    ReportedClusterStatus status = settled.status();
    return new ClusterState(
        edited.configuration(),
        status.with(status.quorate(), status.nodes(), edited.status().tickets()));
  }

  /**
   * Returns whether a resource is linked to a subject. A change without subjects may affect all.
   */
  private Predicate<String> mayBeAffected(Configuration before, Configuration after) {
    List<List<String>> links = Stream.concat(links(before), links(after)).toList();
    Set<String> linked = new HashSet<>(subjects);
    for (int size = 0; size < linked.size(); ) {
      size = linked.size();
      links.stream()
          .filter(link -> link.stream().anyMatch(linked::contains))
          .forEach(linked::addAll);
    }

    List<String> bundles =
        Stream.concat(before.resources().stream(), after.resources().stream())
            .filter(resource -> resource.container() != null && linked.contains(resource.id()))
            .map(ResourceConfig::id)
            .toList();
    return id ->
        subjects.isEmpty()
            || linked.contains(InstanceName.primitiveOf(id))
            || (after.findResource(InstanceName.primitiveOf(id)).isEmpty()
                && bundles.stream().anyMatch(bundle -> id.startsWith(bundle + "-")));
  }

  /** Returns the names that each resource, tag, colocation and order links. */
  private static Stream<List<String>> links(Configuration configuration) {
    return Stream.of(
            configuration
                .allResources()
                .map(
                    each -> link(each.id(), each.template(), NameCheck.namesWithin(each).stream())),
            configuration.tags().entrySet().stream()
                .map(tag -> link(tag.getKey(), null, tag.getValue().stream())),
            configuration.colocations().stream()
                .map(each -> link(each.dependent(), each.primary(), namesIn(each.sets()))),
            configuration.orders().stream()
                .map(each -> link(each.first(), each.then(), namesIn(each.sets()))))
        .flatMap(Function.identity());
  }

  private static Stream<String> namesIn(List<ResourceSet> sets) {
    return sets.stream().flatMap(set -> set.resources().stream());
  }

  private static List<String> link(
      @Nullable String one, @Nullable String other, Stream<String> more) {
    return Stream.concat(Stream.of(one, other).filter(Objects::nonNull), more).toList();
  }

  private Optional<CommandResponse> checkDisturbed(List<String> disturbed) {
    List<String> others = others(disturbed);
    return others.isEmpty()
        ? Optional.empty()
        : Optional.of(
            CommandResponse.rejected(
                "nothing was changed, because `%s` would stop or move%nhint: omit `--safe` to accept that"
                    .formatted(String.join("`, `", others))));
  }

  private List<String> others(List<String> names) {
    return names.stream()
        .filter(name -> !subjects.contains(InstanceName.primitiveOf(name)))
        .distinct()
        .toList();
  }

  private static Optional<CommandResponse> cannotTell(String reason) {
    return Optional.of(CommandResponse.rejected("nothing was changed: " + reason));
  }
}
