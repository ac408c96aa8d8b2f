package dev.drover.daemon.rules;

import dev.drover.format.Await;
import dev.drover.format.DaemonThreads;
import dev.drover.format.Prose;
import dev.drover.rules.Cancellation;
import dev.drover.rules.RuleSession;
import dev.drover.rules.source.InvalidRulesException;
import dev.drover.rules.source.InvalidRulesException.RuleProblem;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.time.Duration;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;

/**
 * Limits the time of a decision. A rule that joins unrelated facts may run for ever, and Java
 * cannot stop it. The thread of such a decision is abandoned, and keeps a processor busy until the
 * process exits.
 */
public final class DecisionTimeLimit {
  /** Many times what the shipped rules need for a thousand resources on a slow machine. */
  public static final Duration DEFAULT = Duration.ofSeconds(15);

  /** If memory runs short, most of the time passes outside of the decision's own thread. */
  private static final int OFFLINE_LIMITS = 3;

  private DecisionTimeLimit() {}

  /**
   * Decides for a command. That also ends if three times {@link #DEFAULT} has passed, whatever the
   * decision used of it.
   *
   * @throws InvalidRulesException if the decision takes longer, with the rule that was running
   */
  public static <T> T decideOffline(Supplier<T> decision) {
    return decide(decision, DEFAULT, OFFLINE_LIMITS);
  }

  /**
   * Decides on a thread of its own.
   *
   * @param limit the limit of processor time, so that a busy machine does no harm
   * @throws InvalidRulesException if the decision takes longer, with the rule that was running
   */
  static <T> T decide(Supplier<T> decision, Duration limit) {
    return decide(decision, limit, Integer.MAX_VALUE);
  }

  private static <T> T decide(Supplier<T> decision, Duration limit, int maxElapsedLimits) {
    FutureTask<T> task = new FutureTask<>(Cancellation.passOn(decision)::get);
    Thread thread = DaemonThreads.start("decision", task);
    for (int elapsedLimits = 1; ; elapsedLimits++) {
      try {
        return Await.result(task, limit);
      } catch (TimeoutException e) {
        if (cpuTime(thread).compareTo(limit) >= 0 || elapsedLimits == maxElapsedLimits) {
          InvalidRulesException timeout = new InvalidRulesException(describeTimeout(thread, limit));
          timeout.initCause(e);
          throw timeout;
        }
      }
    }
  }

  private static RuleProblem describeTimeout(Thread thread, Duration limit) {
    Prose found = new Prose("no decision within " + limit.toSeconds() + " s");
    String expected = "rules that terminate";
    String suggestion = "check for a rule that joins facts with no field in common";
    RuleProblem running;
    try {
      running = RuleSession.findRunningRule(thread, found, expected, suggestion);
    } catch (RuntimeException stillRunning) {
      // The other thread changes what this one reads.
      running = null;
    }
    return running == null ? RuleProblem.of("rules", found, expected, suggestion) : running;
  }

  private static Duration cpuTime(Thread thread) {
    ThreadMXBean threads = ManagementFactory.getThreadMXBean();
    return Duration.ofNanos(threads.getThreadCpuTime(thread.getId()));
  }
}
