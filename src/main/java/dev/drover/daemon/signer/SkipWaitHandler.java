package dev.drover.daemon.signer;

import dev.drover.controller.signer.SignerRecords;
import dev.drover.daemon.command.LeaderCommandContext;
import dev.drover.daemon.rules.ClusterRules;
import dev.drover.model.plan.ClusterAssessment;
import dev.drover.model.plan.Decision;
import dev.drover.model.plan.ResourceAssessment;
import dev.drover.model.plan.TimedWaits;
import dev.drover.model.plan.TimedWaits.Wait;
import dev.drover.model.signer.HandoverWait;
import dev.drover.protocol.NameCheck;
import dev.drover.protocol.OperatorRequest.SkipWaits;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Ends the waits that rules have concluded for a resource. On the event loop only. */
public final class SkipWaitHandler {

  private final InstantSource clock;
  private final ClusterRules rules;

  public SkipWaitHandler(InstantSource clock, ClusterRules rules) {
    this.clock = clock;
    this.rules = rules;
  }

  /** Ends the present waits of a resource, of its members, and of the group or clone around it. */
  public void skip(SkipWaits command, LeaderCommandContext request) {
    String resource = command.resource();
    Instant now = clock.instant();
    Decision decision = rules.planner().plan(request.state(), now).decision();
    ClusterAssessment assessment = decision.assessment();
    List<ResourceAssessment> primitives = assessment.primitivesNamed(resource);
    if (primitives.isEmpty()) {
      NameCheck.checkResource(request.state().configuration(), resource);
    }
    Predicate<String> isNamed =
        name -> assessment.primitivesNamed(name).stream().anyMatch(primitives::contains);
    TimedWaits all = decision.executionPolicy().timedWaits();
    List<Wait> waits = all.waits().stream().filter(wait -> isNamed.test(wait.resource())).toList();
    List<HandoverWait> handovers =
        all.handovers().stream().filter(wait -> isNamed.test(wait.resource())).toList();
    Optional<String> elsewhere =
        handovers.stream()
            .map(HandoverWait::node)
            .filter(node -> command.node() != null && !node.equals(command.node()))
            .findFirst();
    if (waits.isEmpty() && handovers.isEmpty()) {
      request.respondOk(resource + " has no wait to skip");
    } else if (!command.isDoubleSigningAccepted() && waits.isEmpty()) {
      request.reject("nothing was changed: " + warnOf(handovers.get(0)));
    } else if (!command.isDoubleSigningAccepted()) {
      skip(resource, waits, List.of(), request);
    } else if (handovers.stream().anyMatch(wait -> wait.endedAt() == null)) {
      request.reject(
          "nothing was changed: %s may still sign on another node%nhint: wait until it is stopped there, or that node is fenced; see `drover status`"
              .formatted(resource));
    } else if (elsewhere.isPresent()) {
      request.reject(
          "nothing was changed: %s waits on %s, not on %s%nhint: `drover resource move %s %s` takes the wait there"
              .formatted(resource, elsewhere.get(), command.node(), resource, command.node()));
    } else {
      skip(resource, waits, handovers, request);
    }
  }

  private void skip(
      String resource,
      List<Wait> waits,
      List<HandoverWait> handovers,
      LeaderCommandContext request) {
    String risk = handovers.isEmpty() ? "" : ", and accepted that it may sign twice";
    request.changeStatus(
        status -> {
          for (Wait wait : waits) {
            status.updateMemory(
                memory -> memory.withSkippedWait(wait.resource(), wait.until().toEpochMilli()));
          }
          handovers.forEach(wait -> SignerRecords.skipWait(status, wait));
        },
        "%s: skipped the wait of %s%s".formatted(request.requestedBy(), resource, risk),
        clock.instant());
    request.respondOnceCommitted(
        Stream.concat(
                waits.stream().map(SkipWaitHandler::describe),
                handovers.stream().map(SkipWaitHandler::describe))
            .distinct()
            .collect(Collectors.joining("\n")));
  }

  private static String describe(Wait wait) {
    return "skipped the wait of %s until %s: %s"
        .formatted(wait.resource(), wait.until(), wait.reason());
  }

  private static String describe(HandoverWait wait) {
    return "skipped the handover of %s to %s: it may sign again what it has signed %s"
        .formatted(
            wait.resource(),
            wait.node(),
            wait.followsReboot() ? "before the reboot or the full disk" : "on another node");
  }

  private static String warnOf(HandoverWait wait) {
    if (wait.followsReboot()) {
      return "%s. %s may have lost its newest blocks in a reboot, or its votes on a full disk. It would then sign their heights again, even with its record of signatures, and the network may take its stake.%nhint: if the chain cannot advance without this validator, and you accept that risk, add `--accept-double-signing`; see docs/validator.md"
          .formatted(wait.describe(), wait.node());
    }
    return "%s. Without that block it may sign again what it has signed on another node, and the network may take its stake.%nhint: if the key has never signed, or you have copied its record of signatures to %s, add `--accept-double-signing --node %s`; see docs/validator.md"
        .formatted(wait.describe(), wait.node(), wait.node());
  }
}
