package dev.drover.scheduler.assessment;

import dev.drover.model.fact.OnFail;
import dev.drover.model.fact.RoleAfterResult;
import java.util.Collections;
import java.util.EnumSet;
import java.util.Set;

/** Collects the responses to the failures of one history that no later result has ended. */
final class OpenResponses {
  private final Set<OnFail> responses = EnumSet.noneOf(OnFail.class);
  private final boolean hasReconnectInterval;

  /**
   * Creates an empty collection.
   *
   * @param hasReconnectInterval whether the history is that of a connection with such an interval
   */
  OpenResponses(boolean hasReconnectInterval) {
    this.hasReconnectInterval = hasReconnectInterval;
  }

  void addAll(Set<OnFail> added) {
    responses.addAll(added);
  }

  /** Removes the responses that a later result has made unnecessary. */
  void removeEndedBy(RoleAfterResult effect) {
    responses.removeIf(response -> isEndedBy(response, effect));
  }

  private boolean isEndedBy(OnFail response, RoleAfterResult effect) {
    // The stop of a lost connection must not cut its reconnect interval short.
    boolean awaitsReconnect =
        response == OnFail.RESET_REMOTE && hasReconnectInterval && !effect.role().isActive();
    return switch (effect.clears()) {
      case NOTHING -> false;
      case DEMOTION -> response == OnFail.DEMOTE;
      case ALL -> !response.isLasting() && !awaitsReconnect;
    };
  }

  /** Returns the response that decides the recovery; {@link OnFail#IGNORE} if there is none. */
  OnFail prevailing() {
    OnFail prevailing = OnFail.IGNORE;
    for (OnFail response : responses) {
      if (response.overrules(prevailing)) {
        prevailing = response;
      }
    }
    return prevailing;
  }

  /** Returns all responses except the prevailing one and {@link OnFail#IGNORE}. */
  Set<OnFail> overruled() {
    Set<OnFail> overruled = EnumSet.copyOf(responses);
    overruled.remove(prevailing());
    overruled.remove(OnFail.IGNORE);
    return Collections.unmodifiableSet(overruled);
  }
}
