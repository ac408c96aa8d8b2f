package dev.drover.daemon.command;

import dev.drover.daemon.command.CommandRouter.LeaderCommandContext;
import dev.drover.daemon.rules.ClusterRules;
import dev.drover.model.plan.ClusterAssessment;
import dev.drover.model.plan.Decision;
import dev.drover.model.plan.ResourceAssessment;
import dev.drover.model.plan.TimedWaits.Wait;
import dev.drover.protocol.NameCheck;
import dev.drover.protocol.OperatorRequest.SkipWaits;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.stream.Collectors;

/** Ends the waits that rules have concluded for a resource. On the event loop only. */
final class SkipWaitHandler {

  private final InstantSource clock;
  private final ClusterRules rules;

  SkipWaitHandler(InstantSource clock, ClusterRules rules) {
    this.clock = clock;
    this.rules = rules;
  }

  /** Ends the present waits of a resource, of its members, and of the group or clone around it. */
  void skip(SkipWaits command, LeaderCommandContext request) {
    String resource = command.resource();
    Instant now = clock.instant();
    Decision decision = rules.planner().plan(request.state(), now).decision();
    ClusterAssessment assessment = decision.assessment();
    List<ResourceAssessment> primitives = assessment.primitivesNamed(resource);
    if (primitives.isEmpty()) {
      NameCheck.checkResource(request.state().configuration(), resource);
    }
    List<Wait> waits =
        decision.executionPolicy().timedWaits().waits().stream()
            .filter(
                wait ->
                    assessment.primitivesNamed(wait.resource()).stream()
                        .anyMatch(primitives::contains))
            .toList();
    if (waits.isEmpty()) {
      request.respondOk(resource + " has no wait to skip");
      return;
    }
    request.changeStatus(
        status ->
            waits.forEach(
                wait ->
                    status.updateMemory(
                        memory ->
                            memory.withSkippedWait(wait.resource(), wait.until().toEpochMilli()))),
        "%s: skipped the wait of %s".formatted(request.requestedBy(), resource),
        now);
    request.respondOnceCommitted(
        waits.stream()
            .map(
                wait ->
                    "skipped the wait of %s until %s: %s"
                        .formatted(wait.resource(), wait.until(), wait.reason()))
            .distinct()
            .collect(Collectors.joining("\n")));
  }
}
