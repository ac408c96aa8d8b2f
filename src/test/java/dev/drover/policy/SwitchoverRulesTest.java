package dev.drover.policy;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.model.fact.ObservedReturn;
import dev.drover.model.fact.ObservedSilence;
import dev.drover.model.fact.ObservedSwitchedDatabase;
import dev.drover.model.fact.ObservedSwitchedPart;
import dev.drover.model.fact.ObservedSwitchover;
import dev.drover.model.fact.SwitchoverVerdict;
import dev.drover.model.fact.SwitchoverVerdict.Kind;
import dev.drover.rules.RuleSession;
import dev.drover.rules.source.RuleCatalogue.RuleDescription;
import dev.drover.rules.source.StageNames;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Gives the rules for switchovers some facts, and compares the kinds of all their verdicts. */
class SwitchoverRulesTest {
  /** The fields that are true or not empty, and the verdicts. */
  private record Case(String fields, List<Kind> expected) {
    boolean has(String field) {
      return List.of(fields.split(" ")).contains(field);
    }

    String text(String field) {
      return has(field) ? field : "";
    }
  }

  static Stream<Case> cases() {
    return Stream.of(
        yields("watched overdue"),
        yields("failure", Kind.FAILURE),
        yields("watched overdue failure displaced unchecked", Kind.FAILURE),
        yields("watched displaced", Kind.FAILURE),
        yields("displaced overdue unchecked"),
        yields("watched unchecked"),
        yields("watched overdue unchecked", Kind.FAILURE),
        yields("watched silent answeredBefore answersLocally", Kind.FAILURE),
        yields("watched silent answeredBefore answersLocally justNow"),
        yields("watched silent answersLocally aMinute"),
        yields("silent answeredBefore answersLocally"),
        yields("watched silent answeredBefore"),
        yields("watched silent answeredBefore aMinute", Kind.FAILURE),
        yields("watched silent answeredBefore overdue", Kind.FAILURE),
        yields("watched silent answeredBefore aMinute unchecked"),
        yields("watched silent aMinute overdue"),
        yields("otherSigner", Kind.VETO),
        yields("stopUnconfirmed", Kind.VETO),
        yields("intervention", Kind.VETO),
        yields("haltedChain", Kind.REFUSAL),
        yields("thirdNode", Kind.REFUSAL),
        yields("unprotected", Kind.REFUSAL),
        yields("crashed obstacle scoresPending unprotected", Kind.REFUSAL),
        yields("crashed recovering returning", Kind.HOLD, Kind.REFUSAL),
        yields("unsettled", Kind.HOLD),
        yields("unsettled arrived"),
        yields("unsettled overdue"),
        yields("unsettled returning"),
        yields("crashed recovering arrived", Kind.REFUSAL),
        yields("crashed recovering overdue", Kind.REFUSAL),
        yields("obstacle", Kind.REFUSAL),
        yields("scoresPending"),
        yields("obstacle scoresPending", Kind.WAIT, Kind.REFUSAL),
        yields("obstacle scoresPending overdue", Kind.REFUSAL),
        yields("obstacle scoresPending returning"));
  }

  static boolean covers(RuleDescription rule) {
    return rule.stage().equals(StageNames.DIAGNOSE) && rule.text().contains("SwitchoverVerdict");
  }

  @ParameterizedTest
  @MethodSource("cases")
  void concludesTheVerdicts(Case example) {
    try (RuleSession session = run(example)) {
      assertThat(session.facts(SwitchoverVerdict.class))
          .extracting(SwitchoverVerdict::kind)
          .containsExactlyInAnyOrderElementsOf(example.expected);
    }
  }

  @Test
  void everyRuleFiresInSomeCase() {
    Set<String> fired = new HashSet<>();
    for (Case example : cases().toList()) {
      try (RuleSession session = run(example)) {
        session.conclusions().forEach(conclusion -> fired.add(conclusion.rule()));
      }
    }
    assertThat(ShippedRules.catalogue().rules())
        .filteredOn(SwitchoverRulesTest::covers)
        .extracting(RuleDescription::name)
        .containsExactlyInAnyOrderElementsOf(fired);
  }

  private static Case yields(String fields, Kind... expected) {
    return new Case(fields, List.of(expected));
  }

  private static RuleSession run(Case given) {
    RuleSession session = ShippedRules.rules().diagnosis().orElseThrow().openSession();
    session.insertAll(
        List.of(
            new ObservedSwitchover(
                "dbs",
                "a",
                "b",
                given.has("arrived"),
                given.has("watched"),
                given.has("overdue"),
                given.text("intervention")),
            new ObservedSwitchedPart(
                "db",
                given.text("failure"),
                given.has("displaced"),
                given.has("unchecked"),
                given.has("otherSigner"),
                given.has("stopUnconfirmed")),
            new ObservedSwitchedDatabase(
                "dbs",
                given.has("crashed"),
                given.has("recovering"),
                given.text("obstacle"),
                given.has("scoresPending"),
                given.has("unprotected"),
                given.has("unsettled"))));
    if (!given.has("returning")) {
      session.insertAll(
          List.of(new ObservedReturn(given.text("haltedChain"), "", given.text("thirdNode"))));
    }
    if (given.has("silent")) {
      session.insertAll(
          List.of(
              new ObservedSilence(
                  "db",
                  "192.0.2.10:5432",
                  given.has("answeredBefore"),
                  given.has("answersLocally"),
                  secondsOfSilence(given))));
    }
    session.fireStage(StageNames.DIAGNOSE);
    return session;
  }

  private static long secondsOfSilence(Case given) {
    if (given.has("justNow")) {
      return 29;
    }
    return given.has("aMinute") ? 60 : 30;
  }
}
