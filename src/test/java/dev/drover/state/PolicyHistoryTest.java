package dev.drover.state;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.drover.model.config.Configuration;
import dev.drover.protocol.MessageCodec;
import dev.drover.rules.source.StoredRules;
import dev.drover.state.LogEntry.RulesChange;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class PolicyHistoryTest {
  private final ClusterStateMachine machine =
      new ClusterStateMachine((name, text) -> Configuration.EMPTY);
  private long index;

  private static Map<String, String> files(String text) {
    return Map.of("3-score/own.drl", text);
  }

  private void apply(String text, @Nullable String message) {
    index++;
    machine.apply(index, new RulesChange(-1, files(text), "ann", 1000 * index, message, null));
  }

  private PolicyHistory history() {
    return PolicyHistory.of(machine.snapshot());
  }

  /** Returns the first character of each revision's text, and a dash for the built-in rules. */
  private String initials() {
    StringBuilder initials = new StringBuilder();
    for (PolicyRevision revision : history().revisions()) {
      initials.append(revision.files().getOrDefault("3-score/own.drl", "-").charAt(0));
    }
    return initials.toString();
  }

  /** Passes the state through a snapshot of 0.7.0, which drops the fields that it does not know. */
  private void forgetHistory() throws IOException {
    String json = new String(MessageCodec.encode(machine.snapshot()), UTF_8);
    String older = json.substring(0, json.indexOf(",\"policyHistory\"")) + "}";
    machine.restore(MessageCodec.decodeSnapshot(older.getBytes(UTF_8)));
  }

  @Test
  void keepsTheLastTenInItsSnapshot() throws IOException {
    apply("a", "first");
    assertThat(initials()).isEqualTo("-a");
    assertThat(history().current())
        .isEqualTo(new PolicyRevision(files("a"), "ann", 1000L, "first"));

    "bcdefghijk".chars().forEach(letter -> apply(Character.toString(letter), null));
    machine.restore(MessageCodec.decodeSnapshot(MessageCodec.encode(machine.snapshot())));

    assertThat(initials()).isEqualTo("bcdefghijk");
  }

  @Test
  void largeRevisionsDisplaceTheOldest() {
    for (String letter : List.of("a", "b", "c")) {
      apply(letter.repeat(PolicyHistory.MAX_BYTES / 2 - 100), null);
    }

    assertThat(initials()).isEqualTo("bc");
  }

  @Test
  void sameRulesAddNoRevision() {
    apply("a", "first");
    apply("a", null);

    assertThat(initials()).isEqualTo("-a");
    assertThat(history().current())
        .isEqualTo(new PolicyRevision(files("a"), "ann", 2000L, "first"));
  }

  @Test
  void rejectedChangeAddsNoRevision() {
    apply("a", null);
    machine.apply(2, new RulesChange(0, files("b"), "bob", 0));

    assertThat(initials()).isEqualTo("-a");
  }

  @Test
  void rulesInASnapshotOfTheLastReleaseBecomeARevision() throws IOException {
    apply("a", null);
    forgetHistory();
    apply("b", null);

    assertThat(initials()).isEqualTo("ab");
    assertThat(history().findPrevious())
        .hasValue(new PolicyRevision(files("a"), "ann", 1000L, null));
  }

  @Test
  void forgottenRevisionsReturnAndChangeNothingElse() throws IOException {
    apply("a", "first");
    apply("b", "second");
    ClusterStateSnapshot complete = machine.snapshot();
    forgetHistory();

    List<PolicyRevision> missing = history().findMissing(PolicyHistory.of(complete));
    assertThat(missing).hasSize(3);
    for (int repetition = 0; repetition < 2; repetition++) {
      missing.forEach(revision -> machine.apply(++index, RulesChange.addingToHistory(revision)));
    }

    assertThat(machine.snapshot()).isEqualTo(complete);
  }

  @Test
  void lastReleaseRejectsAnEntryWithAnEarlierRevision() throws IOException {
    apply("a", null);
    RulesChange entry = RulesChange.addingToHistory(new PolicyRevision(files("b"), null, 1L, null));
    String json = new String(MessageCodec.encode(entry), UTF_8);
    String older = json.substring(0, json.indexOf(",\"message\"")) + "}";

    assertThat(machine.apply(2, MessageCodec.decodeEntry(older.getBytes(UTF_8))).applied())
        .isFalse();
    assertThat(machine.snapshot().rules()).isEqualTo(files("a"));
  }

  @Test
  void revisionWithALaterTimeDoesNotBecomeTheCurrentOne() {
    apply("a", null);
    machine.apply(
        2, RulesChange.addingToHistory(new PolicyRevision(files("z"), null, 9000L, null)));

    assertThat(initials()).isEqualTo("-za");
  }

  @Test
  void fingerprintDependsOnPathsAndTextsButNotOnTheRelease() {
    StoredRules policy = StoredRules.ofFiles(Map.of("policy.yaml", "", "a.drl", "rule"));

    // Operators keep fingerprints in their notes, so no release may change them.
    assertThat(PolicyRevision.fingerprintOf(policy.entries()))
        .isEqualTo("fdf963a87b")
        .isEqualTo(PolicyRevision.fingerprintOf(policy.withStamp("0.7.0").entries()));
    assertThat(PolicyRevision.fingerprintOf(Map.of("a.drl", "rule")))
        .isNotEqualTo(PolicyRevision.fingerprintOf(Map.of("b.drl", "rule")));
  }

  @ParameterizedTest
  @ValueSource(strings = {" ", "two\nlines", "\u001b[2J"})
  void messageIsOneLineOfText(String message) {
    assertThatThrownBy(() -> PolicyRevision.checkMessage(message)).hasMessageContaining("expected");
  }

  @Test
  void messageIsShort() {
    PolicyRevision.checkMessage("x".repeat(200));
    assertThatThrownBy(() -> PolicyRevision.checkMessage("x".repeat(201)))
        .hasMessage("the message has 201 characters, expected at most 200");
  }
}
