package dev.drover.scheduler.placement.search;

import dev.drover.scheduler.placement.search.Relation.Kind;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Finds the healthy primitives that may be moved for some others.
 *
 * <p>A right begins with these others, and passes along the mandatory colocations of each primitive
 * that moves. It weakens on the way: what moves only to free capacity cannot pull a primary that
 * could not have been moved for that reason itself.
 */
final class MoveRights {
  /** Lists the reasons for a move, the strongest first. */
  private enum Ground {
    /** A dependent must be with it. */
    TOGETHER,
    /** A dependent must be apart from it. */
    APART,
    /** Its capacity is needed. */
    ROOM;

    Ground weakenedTo(Ground other) {
      return compareTo(other) >= 0 ? this : other;
    }
  }

  private final Layout layout;
  private final List<Primitive> beneficiaries;

  /** Creates the rights of a primitive, or of the instances of a clone. */
  MoveRights(Layout layout, List<Primitive> beneficiaries) {
    this.layout = layout;
    this.beneficiaries = beneficiaries;
  }

  /** Returns the primitives that may move if all on the way to them do. */
  Set<Primitive> findMovable() {
    return findMovable(primitive -> primitive.places.size() > 1 || !primitive.place.isActive());
  }

  /** Returns the primitives that may move, given those that get another place. */
  Set<Primitive> findMovable(Predicate<Primitive> changes) {
    Spread spread = new Spread(changes);
    beneficiaries.forEach(each -> spread.grant(each, Ground.TOGETHER));
    spread.passOn();
    if (mayClaimRoom() && spread.grounds.keySet().stream().anyMatch(Primitive::needsRoom)) {
      layout.primitives.stream()
          .filter(Primitive::needsRoom)
          .forEach(each -> spread.offer(each, Ground.ROOM));
      spread.passOn();
    }
    return spread.grounds.keySet();
  }

  private boolean mayClaimRoom() {
    return beneficiaries.get(0).description.mayClaimRoom();
  }

  private final class Spread {
    final Map<Primitive, Ground> grounds = new HashMap<>();
    private final Deque<Primitive> toVisit = new ArrayDeque<>();
    private final Predicate<Primitive> changes;

    Spread(Predicate<Primitive> changes) {
      this.changes = changes;
    }

    /** Grants a right unless the primitive can refuse to move on this ground. */
    void offer(Primitive primitive, Ground ground) {
      boolean refuses =
          switch (ground) {
            case TOGETHER -> false;
            case APART -> primitive.isAnchored;
            case ROOM ->
                primitive.isAnchored || primitive.priority() > beneficiaries.get(0).priority();
          };
      if (!refuses) {
        grant(primitive, ground);
      }
    }

    void grant(Primitive primitive, Ground ground) {
      Ground earlier = grounds.get(primitive);
      if (!primitive.isFixed && (earlier == null || ground.compareTo(earlier) < 0)) {
        grounds.put(primitive, ground);
        toVisit.add(primitive);
      }
    }

    void passOn() {
      while (!toVisit.isEmpty()) {
        Primitive primitive = toVisit.remove();
        if (changes.test(primitive)) {
          passOn(primitive, grounds.getOrDefault(primitive, Ground.ROOM));
        }
      }
    }

    private void passOn(Primitive primitive, Ground ground) {
      primitive.sets.forEach(set -> set.members.forEach(member -> offer(member, ground)));
      for (Relation relation : primitive.neededBy) {
        if (relation.kind == Kind.WITH || relation.kind == Kind.APART) {
          grant(relation.dependent, ground);
        }
      }
      for (Relation relation : primitive.needs) {
        if (relation.isMandatory() && mayPullPrimary(relation, ground)) {
          Ground further = relation.kind == Kind.APART ? ground.weakenedTo(Ground.APART) : ground;
          relation.primaries.stream()
              .filter(primary -> relation.kind != Kind.AFTER || isNewlyNeeded(primary))
              .forEach(primary -> offer(primary, further));
        }
      }
    }

    /** A dependent that frees capacity needs no influence: its primary moves for another one. */
    private boolean mayPullPrimary(Relation relation, Ground ground) {
      return relation.mayMovePrimary || (ground == Ground.ROOM && relation.kind == Kind.WITH);
    }

    /** An order is no reason to move a primary, but may be one to start or promote it. */
    private boolean isNewlyNeeded(Primitive primary) {
      return primary.places.stream().anyMatch(place -> isGain(place, primary.home))
          && !primary.isDisplaced();
    }

    private boolean isGain(Place place, Place home) {
      return place.continues(home) && !place.equals(home);
    }
  }
}
