package dev.drover.simulator.scenario;

import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Reports a part of a scenario that passes without testing what it says. It fails only a strict
 * run.
 *
 * @param line the line in the scenario's file, from 1
 * @param problem a sentence without a full stop
 * @param advice what to do instead
 * @param betterStep a Gherkin step without its keyword that completes the advice; reports show it
 *     in the notation of the file
 */
public record ScenarioWarning(
    int line, Kind kind, String problem, String advice, @Nullable String betterStep) {
  /** Lists the causes. {@code test-warnings.yaml} explains them. */
  public enum Kind {
    NO_EXPECTATION,
    MISPLACED_STEP,
    UNKNOWN_NAME,
    UNNOTICED_FAULT,
    IDLE_EVENT,
    PARTIAL_ACTION,
    AMBIGUOUS_ORDER,
    UNENFORCED_ORDER,
    UNTESTED_PERIOD,
    OTHER_STEP,
    UNRELATED_REASON,
    CANNOT_FAIL,
    UNSTATED_WITNESSES,
    FENCING_TIMING,
    SIMULATED_TIME,
    UNLIKE_DAEMON,
    CONNECTION_MODEL;

    /** Returns the name in reports. */
    public String label() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
  }

  public static ScenarioWarning of(int line, Kind kind, String problem, String advice) {
    return new ScenarioWarning(line, kind, problem, advice, null);
  }

  public ScenarioWarning withStep(String step) {
    return new ScenarioWarning(line, kind, problem, advice, step);
  }
}
