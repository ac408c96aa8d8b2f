package dev.drover.takeover;

import java.util.List;

/** The state of a member that has lost its partner. It reads no clock, file or network. */
interface Member {
  /** The result of a step. */
  record Reaction(Member next, List<Effect> effects) {
    static Reaction of(Member next, Effect... effects) {
      return new Reaction(next, List.of(effects));
    }
  }

  Reaction on(Event event);

  /** Returns the state of a new daemon, which starts so many ticks after this one has ended. */
  Member restartedAfter(int ticks);

  /** Returns the initial state if the partner's daemon has exited, and starts within a time. */
  Member awaitingRestart(int ticks);
}
