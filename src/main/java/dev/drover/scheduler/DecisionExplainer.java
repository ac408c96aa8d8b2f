package dev.drover.scheduler;

import dev.drover.model.plan.Decision;
import dev.drover.model.status.ClusterState;

/** Makes decisions able to explain themselves. */
public interface DecisionExplainer {
  /** Returns the decision with an explanation, which may use the tracer when it is asked. */
  Decision addTo(Decision decision, ClusterState state, DecisionTracer tracer);
}
