package dev.drover.scheduler.actions;

import dev.drover.model.fact.CatchesUp;
import dev.drover.model.fact.InterruptsJob;
import dev.drover.model.plan.TimerVariables;
import dev.drover.model.task.Task;
import dev.drover.model.task.TaskName;
import dev.drover.rules.RuleSession;
import java.util.Map;
import java.util.Set;

/** Turns the rules' conclusions about the jobs of timers into {@link TimerVariables}. */
final class TimerParameters {
  private final Set<InterruptsJob> interruptions;
  private final Set<CatchesUp> catchUps;

  TimerParameters(RuleSession session) {
    interruptions = Set.copyOf(session.facts(InterruptsJob.class));
    catchUps = Set.copyOf(session.facts(CatchesUp.class));
  }

  /** Returns those for a task of a resource on a node; none unless it is a timer. */
  Map<String, String> of(TaskName task, String resource, String node) {
    if (task == Task.STOP && interruptions.contains(new InterruptsJob(resource, node))) {
      return Map.of(TimerVariables.INTERRUPTS_JOB, "true");
    }
    if (task == Task.START && catchUps.contains(new CatchesUp(resource, node))) {
      return Map.of(TimerVariables.CATCHES_UP, "true");
    }
    return Map.of();
  }
}
