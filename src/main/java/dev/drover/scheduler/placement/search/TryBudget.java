package dev.drover.scheduler.placement.search;

import org.jspecify.annotations.Nullable;

/**
 * Limits how often the search may try a place for a primitive. A limit in time would make the
 * result depend on the machine.
 */
public final class TryBudget {
  private final @Nullable TryBudget whole;
  private int remaining;

  /** Creates a budget of some tries. */
  public TryBudget(int tries) {
    this(null, tries);
  }

  private TryBudget(@Nullable TryBudget whole, int tries) {
    this.whole = whole;
    this.remaining = tries;
  }

  /** Returns a smaller budget whose tries also count against this one. */
  TryBudget share(int tries) {
    return new TryBudget(this, tries);
  }

  /**
   * Returns further tries beside this budget, which count against the one that it is a share of.
   */
  TryBudget reserve(int tries) {
    return new TryBudget(whole, tries);
  }

  boolean isSpent() {
    return remaining <= 0 || (whole != null && whole.isSpent());
  }

  void spend(int tries) {
    remaining -= tries;
    if (whole != null) {
      whole.spend(tries);
    }
  }
}
