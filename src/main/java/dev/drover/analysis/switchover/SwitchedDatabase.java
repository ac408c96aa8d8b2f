package dev.drover.analysis.switchover;

import dev.drover.model.fact.ObservedSwitchedDatabase;
import dev.drover.model.task.Task;
import dev.drover.protocol.SwitchoverProgress.Phase;
import java.util.List;
import java.util.Optional;

/** Observes a database whose promoted role a failed switchover was to move. */
final class SwitchedDatabase {
  private static final String PROTECTING_RULE =
      "A database that fails after its promotion in a switchover is promoted on no other node";

  private final SwitchoverJudge judge;
  private final RunningSwitchover running;
  private final SwitchedService clone;
  private final String source;
  private final String target;

  private SwitchedDatabase(
      SwitchoverJudge judge, RunningSwitchover running, SwitchedService clone) {
    this.judge = judge;
    this.running = running;
    this.clone = clone;
    source = running.record().source();
    target = running.record().target();
  }

  /** Returns a fact for each database of a switchover. */
  static List<ObservedSwitchedDatabase> observeAll(
      SwitchoverJudge judge, RunningSwitchover running) {
    return running
        .service()
        .all()
        .filter(each -> running.record().databases().contains(each.name()))
        .map(each -> new SwitchedDatabase(judge, running, each).observe())
        .toList();
  }

  private ObservedSwitchedDatabase observe() {
    boolean hasCrashed = hasCrashed();
    return new ObservedSwitchedDatabase(
        clone.name(),
        hasCrashed,
        hasCrashed && isRecovering(),
        findObstacle().orElse(""),
        areScoresPending(),
        !wasLastPromotedOn(source) && !clone.decision().checks().hasRule(PROTECTING_RULE),
        isUnsettled());
  }

  /** A withdrawn return remembers the crash, also after a cleanup. */
  private boolean hasCrashed() {
    if (wasLastPromotedOn(source) || clone.presentNodes().contains(source)) {
      return false;
    }
    TargetHealth health = running.health();
    return running.isReturnWithdrawn()
        || clone.primitiveNames().stream()
            .anyMatch(part -> health.hasCrashed(part) || health.hasFailed(part, Task.DEMOTE));
  }

  private boolean isRecovering() {
    if (!wasLastPromotedOn(target)) {
      return false;
    }
    if (!clone.runsProperlyOn(target)) {
      // Many agents delete their score in a stop, and set it again in the start.
      return clone.primitiveNames().stream()
          .allMatch(part -> clone.placedNodesOf(part).contains(target));
    }
    boolean hasRecovered =
        clone.presentNodes().contains(target) && clone.nextNodes().contains(target);
    return !hasRecovered && placeOnly(target).nextNodes().contains(target);
  }

  private Optional<String> findObstacle() {
    SwitchedService returned = placeOnly(source);
    if (!returned.nextNodes().contains(source)) {
      return Optional.of(returned.describeObstacle(source));
    }
    return wasLastPromotedOn(source) || clone.runsProperlyOn(source)
        ? Optional.empty()
        : Optional.of("the instance of %s there is not running".formatted(clone.name()));
  }

  private boolean isUnsettled() {
    return clone.presentNodes().contains(target)
        && !clone.nextNodes().isEmpty()
        && !clone.nextNodes().contains(target)
        && isWithinSettlingTime();
  }

  private boolean isWithinSettlingTime() {
    PromotionScores scores = new PromotionScores(running.state(), clone.primitiveNames());
    return running.timeIn(Phase.AWAITING_DATA).compareTo(scores.settlingTime()) < 0;
  }

  private boolean areScoresPending() {
    boolean hasTime = !clone.runsProperlyOn(target) || isWithinSettlingTime();
    // Another replica may be ready to end the outage.
    return wasLastPromotedOn(target)
        && hasTime
        && List.of(source, target).containsAll(clone.nextNodes());
  }

  private boolean wasLastPromotedOn(String node) {
    return clone
        .findLastLocation(running.state())
        .filter(last -> last.node().equals(node))
        .isPresent();
  }

  /** Uses bans, because a move would outweigh the agent's scores. */
  private SwitchedService placeOnly(String node) {
    return judge.place(clone, running.replacedBy(clone.toBansExcept(node)));
  }
}
