package dev.drover.scheduler.placement;

import dev.drover.model.Role;
import dev.drover.model.Score;
import dev.drover.model.fact.MayStay;
import java.util.List;

/** Finds the primitives that could stay as they are if there were no other resources. */
final class PresentPlaces {
  private PresentPlaces() {}

  /** Reads the preferences of all primitives, before any of them is placed. */
  static List<MayStay> findAllowed(PlacementInput input) {
    return input.roots().stream()
        .flatMap(root -> root.primitives().stream())
        .<MayStay>mapMulti((primitive, allowed) -> {
          TargetNode node = primitive.currentNode;
          if (node != null && mayStay(primitive, node, input)) {
            allowed.accept(new MayStay(primitive.id(), node.id));
          }
        })
        .toList();
  }

  private static boolean mayStay(ScoredResource primitive, TargetNode node, PlacementInput input) {
    return node.isUsable
        && primitive.stopCause == null
        && input.allows(primitive, primitive.preferences.on(node))
        && (primitive.state.role() != Role.PROMOTED || mayStayPromoted(primitive, node, input));
  }

  private static boolean mayStayPromoted(
      ScoredResource instance, TargetNode node, PlacementInput input) {
    int preference = 0;
    for (ScoredResource each = instance; each != null; each = each.parent) {
      int score = each.promotionPreferences == null ? 0 : each.promotionPreferences.on(node);
      if (score < 0) {
        return false;
      }
      preference = Math.max(preference, score);
    }
    Score fromAgent = input.agentScores().read(instance, node).orElse(null);
    return instance.isPromotionAllowed
        && (fromAgent == null ? preference > 0 : !fromAgent.isNegative());
  }
}
