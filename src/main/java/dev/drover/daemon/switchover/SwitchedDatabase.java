package dev.drover.daemon.switchover;

import dev.drover.model.config.SignerConfig;
import dev.drover.model.task.Task;
import dev.drover.protocol.SwitchoverProgress.Phase;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * Tells whether a promoted role can return without losing data. Each promotable clone counts as a
 * database, unless it is a signer with a handover. Its role returns only from a healthy primary,
 * whose demotion passes all data on, and only to an instance that its agent would promote.
 */
final class SwitchedDatabase {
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

  /** Returns the databases among the parts of a switchover. */
  static List<SwitchedDatabase> findAll(SwitchoverJudge judge, RunningSwitchover running) {
    List<String> signers =
        SignerConfig.in(running.state().configuration()).stream()
            .map(SignerConfig::resource)
            .toList();
    return running
        .service()
        .all()
        .filter(SwitchedService::isPromotable)
        .filter(each -> !Collections.disjoint(each.primitiveNames(), running.record().parts()))
        .filter(each -> Collections.disjoint(each.primitiveNames(), signers))
        .map(each -> new SwitchedDatabase(judge, running, each))
        .toList();
  }

  String name() {
    return clone.name();
  }

  /** Returns why the former node may lack data. */
  Optional<String> findRiskOfReturn() {
    Optional<String> crash = findCrash();
    if (crash.isPresent()) {
      return crash;
    }
    SwitchedService returned = placeOnly(source);
    if (!returned.nextNodes().contains(source)) {
      return Optional.of(returned.describeObstacle(source));
    }
    return wasLastPromotedOn(source) || clone.runsProperlyOn(source)
        ? Optional.empty()
        : Optional.of("the instance of %s there is not running".formatted(name()));
  }

  /** Describes the risk after a failure of the new primary, which may have accepted writes. */
  Optional<String> findCrash() {
    TargetHealth health = running.health();
    boolean hasCrashed =
        !wasLastPromotedOn(source)
            && clone.primitiveNames().stream()
                .anyMatch(part -> health.hasCrashed(part) || health.hasFailed(part, Task.DEMOTE));
    return hasCrashed
        ? Optional.of(
            "%s was promoted on %s, and may have newer data there%nhint: see `drover status`, and switch over again once %s has caught up"
                .formatted(name(), target, source))
        : Optional.empty();
  }

  /**
   * Whether the switchover should last until the agent has judged the instances again. After a
   * crash, the scores from before the move would otherwise promote the former primary.
   */
  boolean awaitsScores() {
    if (running.isOverdue(judge.now()) || !wasLastPromotedOn(target)) {
      return false;
    }
    if (findCrash().isEmpty()) {
      PromotionScores scores = new PromotionScores(running.state(), clone.primitiveNames());
      boolean hasTime =
          !clone.runsProperlyOn(target)
              || running.timeIn(Phase.AWAITING_DATA).compareTo(scores.settlingTime()) < 0;
      // Another replica may be ready to end the outage.
      return hasTime && List.of(source, target).containsAll(clone.nextNodes());
    }
    // A recovery can take any time, so only the timeout ends this wait.
    return !running.record().arrived()
        && !clone.nextNodes().contains(target)
        && placeOnly(target).nextNodes().contains(target);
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
