package dev.drover.simulator.signer;

import dev.drover.model.config.Configuration;
import dev.drover.model.plan.Decision;
import java.time.Instant;
import java.util.stream.Stream;

/** What a step of a simulation tells about its signers. */
public interface SimulatedStep {
  Instant endTime();

  /** Returns the configuration at the end of the step. */
  Configuration configuration();

  /** Returns the history of this step and of all earlier ones. */
  ChainHistory chainHistory();

  /** Returns the decisions of the step, in the order in which they were made. */
  Stream<Decision> madeDecisions();

  /** Returns what each partition decides at the end of the step. */
  Stream<Decision> finalDecisions();
}
