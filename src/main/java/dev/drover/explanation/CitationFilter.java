package dev.drover.explanation;

import dev.drover.model.plan.StateReference;
import dev.drover.model.plan.SubjectExplanation.Cause;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Leaves out the parts of the cluster state without which the decision would be the same. A rule
 * may read an option that makes no difference now.
 */
final class CitationFilter {
  private final ExplanationContext context;

  /** Parts that were not tried, because there are too many, count as decisive. */
  private final Map<StateReference, Boolean> isDecisive = new HashMap<>();

  CitationFilter(ExplanationContext context) {
    this.context = context;
  }

  /** Returns the causes that matter, each with those behind it. */
  List<Cause> filter(List<Cause> causes) {
    List<Cause> remaining = new ArrayList<>();
    for (Cause cause : causes) {
      StateReference reference = cause.reference();
      List<Cause> behind = filter(cause.causes());
      boolean hasLostAll = behind.isEmpty() && !cause.causes().isEmpty();
      if (reference == null ? !hasLostAll : isDecisive(reference)) {
        remaining.add(new Cause(cause.text(), reference, behind, cause.rule()));
      }
    }
    return remaining;
  }

  private boolean isDecisive(StateReference reference) {
    Boolean known = isDecisive.get(reference);
    if (known == null) {
      known = isDecisive.size() >= context.maxTrials() || context.isDecisive(reference);
      isDecisive.put(reference, known);
    }
    return known;
  }
}
