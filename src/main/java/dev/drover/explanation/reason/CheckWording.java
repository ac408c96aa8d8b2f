package dev.drover.explanation.reason;

import dev.drover.explanation.reason.Reason.CheckFailed;
import dev.drover.explanation.reason.Reason.RestartedByCheck;
import dev.drover.model.signer.HandoverWait;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;

/** Puts the reasons about health checks and their block times into words. */
final class CheckWording {
  private final Wording wording;

  CheckWording(Wording wording) {
    this.wording = wording;
  }

  String of(CheckFailed failure) {
    String resource = failure.resource();
    String checks =
        resource == null ? checks(failure, "its") : checks(failure, "the") + " of " + resource;
    return checks + " failed on " + wording.list(failure.nodes());
  }

  String of(RestartedByCheck restart) {
    CheckFailed failure = restart.failure();
    // The error names the check.
    String error = wording.is(Wording.Length.SHORTEST) ? "" : restart.error();
    String checks = error.isEmpty() ? checks(failure, "its") : "a check";
    String subject = Objects.requireNonNullElse(failure.resource(), "it");
    String nodes = Wording.note(wording.list(failure.nodes()), error);
    String time = wording.at(restart.time());
    if (!restart.isLoop()) {
      return "%s was restarted%s, after %s failed on %s, and has not passed since"
          .formatted(subject, time, checks, nodes);
    }
    return "%s keeps restarting%s, because %s fails on %s"
        .formatted(subject, time.isEmpty() ? "" : ", last" + time, checks, nodes);
  }

  String of(Reason.StillFailing failing) {
    String failure = of(failing.failure()) + wording.at(failing.time());
    return failing.isStarting()
        ? failure + "; Drover waits for the check's `startup` to end before it restarts it"
        : failure + ", and has not passed since";
  }

  String of(Reason.Stalled stalled) {
    String time = wording.date(stalled.time());
    return stalled.isBlockTime()
        ? "no node has had a new block since %s; Drover treats that as a halt, and does nothing"
            .formatted(time)
        : "`%s` has not risen on any node since %s; Drover blames no node, and does nothing"
            .formatted(stalled.attribute(), time);
  }

  String of(Reason.Health health) {
    return health.values().entrySet().stream()
        .map(attribute -> {
          String check = health.failedChecks().get(attribute.getKey());
          return check != null && wording.style().isPlain()
              ? "its check `%s` fails".formatted(check)
              : attribute.getKey() + "=" + attribute.getValue();
        })
        .collect(Collectors.joining(", "));
  }

  String of(Reason.AwaitsBlock reason) {
    HandoverWait wait = reason.handover();
    String subject = reason.isOwn() ? "its handover" : "the handover of " + wait.resource();
    Instant awaited = wait.awaitedTime();
    if (awaited == null) {
      return "%s to %s waits until it has ended elsewhere, and then for a new block"
          .formatted(subject, wait.node());
    }
    Instant newest = wait.blockTime();
    String present =
        newest == null
            ? "no valid block time reported"
            : "newest: " + wording.date(newest.toEpochMilli());
    return Wording.note(
        "%s waits until %s has a block made after %s"
            .formatted(subject, wait.node(), wording.date(awaited.toEpochMilli())),
        wording.is(Wording.Length.SHORTER) ? "" : present);
  }

  private String checks(CheckFailed failure, String article) {
    List<String> names = failure.checks().stream().map(name -> "`" + name + "`").toList();
    return (names.size() == 1 ? "%s check %s" : "one of %s checks %s")
        .formatted(article, wording.list(names));
  }
}
