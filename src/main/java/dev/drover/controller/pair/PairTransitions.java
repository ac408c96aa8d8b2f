package dev.drover.controller.pair;

import dev.drover.controller.pair.PairState.CheckingNetwork;
import dev.drover.controller.pair.PairState.Fencing;
import dev.drover.controller.pair.PairState.Restarting;
import dev.drover.controller.pair.PairState.Superseded;
import dev.drover.controller.pair.PairState.SwitchingLog;
import dev.drover.controller.pair.PairState.TakingVote;
import dev.drover.controller.pair.PairState.Together;
import dev.drover.controller.pair.PairState.Waiting;
import java.util.Map;
import java.util.Set;

/** The permitted changes of a {@link PairState}, which docs/contributing/architecture.md draws. */
final class PairTransitions {
  /** The states that may follow each state. */
  static final Map<Class<? extends PairState>, Set<Class<? extends PairState>>> SUCCESSORS =
      Map.ofEntries(
          Map.entry(
              Together.class,
              Set.of(
                  Together.class,
                  Waiting.class,
                  SwitchingLog.class,
                  TakingVote.class,
                  Restarting.class,
                  Superseded.class)),
          Map.entry(
              Waiting.class,
              Set.of(
                  Together.class,
                  Waiting.class,
                  CheckingNetwork.class,
                  Fencing.class,
                  SwitchingLog.class,
                  Restarting.class,
                  Superseded.class)),
          Map.entry(
              CheckingNetwork.class,
              Set.of(
                  Together.class,
                  Waiting.class,
                  Fencing.class,
                  SwitchingLog.class,
                  Superseded.class)),
          Map.entry(Fencing.class, Set.of(Together.class, SwitchingLog.class, TakingVote.class)),
          Map.entry(SwitchingLog.class, Set.of(Together.class, Waiting.class, SwitchingLog.class)),
          Map.entry(TakingVote.class, Set.of(Together.class, SwitchingLog.class)),
          Map.entry(Superseded.class, Set.of(SwitchingLog.class)),
          Map.entry(Restarting.class, Set.of()));

  private PairTransitions() {}

  /**
   * Checks a change of the state.
   *
   * @throws IllegalStateException if the table lacks it
   */
  static void requirePermitted(PairState from, PairState to) {
    if (!SUCCESSORS.getOrDefault(from.getClass(), Set.of()).contains(to.getClass())) {
      throw new IllegalStateException(
          "a member of a pair cannot change from %s to %s".formatted(from, to));
    }
  }
}
