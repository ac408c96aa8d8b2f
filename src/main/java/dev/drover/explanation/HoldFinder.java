package dev.drover.explanation;

import dev.drover.model.fact.HoldLifted;
import dev.drover.model.fact.KeepsNode;
import dev.drover.model.fact.OccupiesNode;
import dev.drover.model.fact.RestartsOnlyOn;
import dev.drover.model.fact.RoleReleased;
import dev.drover.model.fact.Stays;
import java.util.stream.Stream;

/** Finds the holds that are in force, and those behind their effects. */
final class HoldFinder {
  private final ExplanationContext context;

  HoldFinder(ExplanationContext context) {
    this.context = context;
  }

  /** Returns the holds that keep a primitive on its node, or stopped. */
  Stream<Stays> ofNode(String primitive) {
    return context
        .factsAbout(primitive, Stays.class, Stays::resource)
        .filter(
            hold -> context.conclusions.lacks(primitive, HoldLifted.class, HoldLifted::resource));
  }

  /** Returns the holds that keep a primitive in its role. */
  Stream<Stays> ofRole(String primitive) {
    return ofNode(primitive)
        .filter(hold ->
            context.conclusions.lacks(primitive, RoleReleased.class, RoleReleased::resource));
  }

  /** Returns the holds that confine a stopped primitive to a node on which it cannot start. */
  Stream<Stays> ofUnplaced(String primitive) {
    return context
        .factsAbout(primitive, RestartsOnlyOn.class, RestartsOnlyOn::resource)
        .filter(confinement -> context.placedNode(primitive).isEmpty())
        .flatMap(confinement -> context.conclusions.sources(confinement, Stays.class));
  }

  /** Returns the holds from which a fact follows, directly or through their effects. */
  Stream<Stays> behind(Object fact) {
    return context
        .conclusions
        .derivation(fact, source -> source instanceof KeepsNode || source instanceof OccupiesNode)
        .stream()
        .flatMap(step -> step.sources().stream())
        .filter(Stays.class::isInstance)
        .map(Stays.class::cast);
  }
}
