package dev.drover.analysis.switchover;

import dev.drover.model.config.ClientEndpoint;
import dev.drover.model.fact.ObservedReturn;
import dev.drover.model.fact.ObservedSilence;
import dev.drover.model.fact.ObservedSwitchedPart;
import dev.drover.model.fact.ObservedSwitchover;
import dev.drover.model.fact.SwitchoverVerdict;
import dev.drover.model.fact.SwitchoverVerdict.Kind;
import dev.drover.model.plan.ConfigurationChecks;
import dev.drover.model.plan.NodeAssessment;
import dev.drover.model.signer.SignerConfig;
import dev.drover.model.status.SignerConflict;
import dev.drover.simulator.signer.chain.HandoverForecast;
import dev.drover.state.SwitchoverRecord;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/** Describes a switchover to the rules of {@code 9-diagnose}, and returns their verdicts. */
public final class SwitchoverPolicy {
  /** Runs the rules of a decision, or the built-in ones, on some facts. */
  private final BiFunction<ConfigurationChecks, List<Object>, List<SwitchoverVerdict>> rules;

  /** The members that are not known to support returns. */
  private final List<String> olderMembers;

  public SwitchoverPolicy(
      BiFunction<ConfigurationChecks, List<Object>, List<SwitchoverVerdict>> rules,
      List<String> olderMembers) {
    this.rules = rules;
    this.olderMembers = olderMembers;
  }

  /** Returns why the switchover has failed on its target. */
  Optional<String> findFailure(RunningSwitchover running, Instant now) {
    return conclude(running, observe(running, now))
        .filter(verdict -> verdict.kind() == Kind.FAILURE)
        .findFirst()
        .map(SwitchoverVerdict::reason);
  }

  /** Returns the strongest verdict against beginning or continuing the return. */
  Optional<SwitchoverVerdict> findObjection(RunningSwitchover running, SwitchoverJudge judge) {
    List<Object> facts = observe(running, judge.now());
    facts.addAll(SwitchedDatabase.observeAll(judge, running));
    if (running.record().failure() == null) {
      facts.add(
          new ObservedReturn(
              findHaltedChain(running, judge.now()).orElse(""),
              olderMembers.stream().findFirst().orElse(""),
              findThirdNode(running).orElse("")));
    }
    List<SwitchoverVerdict> verdicts =
        conclude(running, facts).filter(verdict -> verdict.kind() != Kind.FAILURE).toList();
    // A hold alone does not object to the return.
    return verdicts.stream().allMatch(verdict -> verdict.kind() == Kind.HOLD)
        ? Optional.empty()
        : verdicts.stream().findFirst();
  }

  private Stream<SwitchoverVerdict> conclude(RunningSwitchover running, List<Object> facts) {
    return rules.apply(running.service().decision().checks(), facts).stream()
        .sorted(
            Comparator.comparing(SwitchoverVerdict::kind).thenComparing(SwitchoverVerdict::reason));
  }

  private static List<Object> observe(RunningSwitchover running, Instant now) {
    SwitchoverRecord record = running.record();
    SwitchedService service = running.service();
    List<Object> facts = new ArrayList<>();
    facts.add(
        new ObservedSwitchover(
            service.name(),
            record.source(),
            record.target(),
            record.arrived(),
            record.arrived() && service.nextNodes().equals(List.of(record.target())),
            running.isOverdue(now),
            running.findIntervention().or(running::findStoppedPart).orElse("")));
    TargetHealth health = running.health();
    boolean isUp = health.isUp();
    List<SignerConflict> conflicts =
        SignerConflict.underPresentNames(running.state()).stream()
            .filter(conflict -> !conflict.concernsOneInstance(running.state().configuration()))
            .toList();
    for (String part : record.parts()) {
      facts.add(
          new ObservedSwitchedPart(
              part,
              health.findFailureOf(part).orElse(""),
              health.lacksPlace(part) && !isHeldBack(running, part),
              isUp && health.isUnchecked(part),
              conflicts.stream().anyMatch(conflict -> conflict.resource().equals(part)),
              isStopUnconfirmed(running, part)));
    }
    for (EndpointAnswer answer : running.answers()) {
      ClientEndpoint endpoint = answer.endpoint();
      if (isUp && answer.result().isSilence()) {
        facts.add(
            new ObservedSilence(
                endpoint.resource(),
                endpoint.address(),
                record.hasAnswered(endpoint),
                answer.result() == EndpointAnswer.Result.ANSWERS_LOCALLY,
                answer.duration().toSeconds()));
      }
    }
    return facts;
  }

  private static boolean isHeldBack(RunningSwitchover running, String part) {
    return SwitchedService.find(running.service().decision(), part)
        .filter(owner -> owner.isHeldBackFrom(running.record().target()))
        .isPresent();
  }

  private static boolean isStopUnconfirmed(RunningSwitchover running, String part) {
    String target = running.record().target();
    boolean isUnclean =
        running
            .service()
            .decision()
            .assessment()
            .findNode(target)
            .map(NodeAssessment::uncleanReason)
            .isPresent();
    return running
        .parts()
        .filter(each -> each.baseName().equals(part) && each.activeOn().contains(target))
        .anyMatch(each -> isUnclean || (each.blocked() && each.failed()));
  }

  private static Optional<String> findThirdNode(RunningSwitchover running) {
    SwitchedService service = running.service();
    List<String> ends = List.of(running.record().source(), running.record().target());
    return service.presentNodes().stream()
        .filter(node -> !ends.contains(node) && service.nextNodes().contains(node))
        .findFirst();
  }

  private static Optional<String> findHaltedChain(RunningSwitchover running, Instant now) {
    SwitchoverRecord record = running.record();
    if (!running.service().nextNodes().contains(record.target())) {
      return Optional.empty();
    }
    return SignerConfig.in(running.state().configuration()).stream()
        .map(SignerConfig::resource)
        .filter(record.parts()::contains)
        .map(signer -> HandoverForecast.of(signer, running.state(), now))
        .filter(HandoverForecast::isHalted)
        .findFirst()
        .flatMap(forecast -> forecast.findObstacle(record.source()));
  }
}
