package dev.drover.verification;

import dev.drover.format.SpellingSuggestion;
import dev.drover.model.NaturalOrder;
import dev.drover.model.config.Secrets;
import dev.drover.model.fact.Finding;
import dev.drover.model.plan.ConfigurationChecks;
import dev.drover.model.plan.Decision;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.NodeState;
import dev.drover.verification.settings.IneffectiveSettings;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Holds what the checks have found in a cluster, the worst first, and without secrets.
 *
 * @param findings those that are not suppressed
 * @param unchecked a line for each thing that could not be checked
 * @param checks the ids of all checks
 */
public record Verification(
    List<Finding> findings,
    List<Suppressed> suppressed,
    List<String> unchecked,
    Set<String> checks) {
  private static final String INVALID = "invalid-suppression";
  private static final String UNUSED = "unused-suppression";

  private static final Comparator<Finding> ORDER =
      Comparator.comparing(Finding::severity)
          .thenComparing(Finding::subjectKind)
          .thenComparing(Finding::subject, NaturalOrder.NAMES)
          .thenComparing(Finding::check)
          .thenComparing(Finding::toString);

  /** A finding that an operator has accepted. */
  public record Suppressed(Finding finding, String reason) {}

  /**
   * Runs the checks.
   *
   * @param decision the decision for this state and time
   * @param further suppressions in addition to those of the configuration
   */
  public static Verification of(
      Decision decision,
      ClusterState state,
      Instant now,
      Observations observations,
      List<Suppression> further) {
    return of(decision.checks(), state, now, observations, further);
  }

  /** Does the same for a caller that does not need the decision. */
  public static Verification of(
      ConfigurationChecks ofDecision,
      ClusterState state,
      Instant now,
      Observations observations,
      List<Suppression> further) {
    ConfigurationChecks.Result result = ofDecision.run(observations.facts());
    List<Suppression> suppressions = new ArrayList<>(Suppression.allOf(state.configuration(), now));
    suppressions.addAll(further);
    Set<String> checks = new TreeSet<>(result.checks());
    checks.addAll(
        List.of(
            INVALID,
            UNUSED,
            IneffectiveSettings.WITHOUT_EFFECT,
            IneffectiveSettings.PROTECTION_ABSENT));
    IneffectiveSettings settings =
        new IneffectiveSettings(state, now, ofDecision::isIgnoredByRules, observations.voters());
    List<Finding> found = combine(result.findings(), settings.findAll());
    List<Finding> all = new ArrayList<>(found);
    for (Suppression suppression : suppressions) {
      boolean wasChecked =
          !suppression.check().equals(UNUSED)
              && (observations.unchecked().isEmpty()
                  || !result.checksOfReports().contains(suppression.check()));
      boolean isUnused = wasChecked && found.stream().noneMatch(suppression::covers);
      judge(suppression, checks, isUnused).ifPresent(all::add);
    }
    return summarize(all, suppressions, state, observations, checks);
  }

  /** Sorts, suppresses and masks findings that were found without the rules. */
  public static Verification ofFindings(List<Finding> found, ClusterState state, Instant now) {
    if (found.isEmpty()) {
      return new Verification(List.of(), List.of(), Observations.NONE.unchecked(), Set.of());
    }
    return summarize(
        found, Suppression.allOf(state.configuration(), now), state, Observations.NONE, Set.of());
  }

  /** Keeps one finding where a rule and the check of settings report the same cause. */
  private static List<Finding> combine(List<Finding> ofRules, List<Finding> ofSettings) {
    Set<List<String>> unknown =
        ofRules.stream()
            .filter(finding -> finding.check().equals("parameter-unknown"))
            .map(finding -> List.of(finding.subject(), finding.partName()))
            .collect(Collectors.toSet());
    List<Finding> all = new ArrayList<>(ofRules);
    all.removeIf(finding ->
        finding.check().equals("signer-without-handover")
            && hasIneffectiveHandover(finding.subject(), ofSettings));
    ofSettings.stream()
        .filter(finding ->
            finding.check().equals(IneffectiveSettings.PROTECTION_ABSENT)
                || !unknown.contains(List.of(finding.subject(), finding.partName())))
        .forEach(all::add);
    return all;
  }

  private static boolean hasIneffectiveHandover(String resource, List<Finding> ofSettings) {
    return ofSettings.stream()
        .filter(finding -> finding.check().equals(IneffectiveSettings.PROTECTION_ABSENT))
        .anyMatch(finding ->
            finding.subject().equals(resource)
                && finding.partName().matches(".*(handover|margin).*"));
  }

  private static Verification summarize(
      List<Finding> found,
      List<Suppression> suppressions,
      ClusterState state,
      Observations observations,
      Set<String> checks) {
    List<Finding> all = found.stream().sorted(ORDER).toList();
    Secrets secrets =
        Secrets.of(
            state.configuration(),
            state.status().nodes().stream().map(NodeState::attributes).toList(),
            observations.isPrivate());
    List<Finding> findings = new ArrayList<>();
    List<Suppressed> suppressed = new ArrayList<>();
    for (Finding finding : all) {
      suppressions.stream()
          .filter(suppression -> suppression.covers(finding))
          .findFirst()
          .ifPresentOrElse(
              suppression ->
                  suppressed.add(
                      new Suppressed(
                          mask(finding, secrets), secrets.maskText(suppression.reason()))),
              () -> findings.add(mask(finding, secrets)));
    }
    return new Verification(
        findings.stream().distinct().toList(), suppressed, observations.unchecked(), checks);
  }

  private static Optional<Finding> judge(
      Suppression suppression, Set<String> checks, boolean isUnused) {
    if (!checks.contains(suppression.check())) {
      String remedy =
          Objects.requireNonNullElse(
              SpellingSuggestion.hint(suppression.check(), checks),
              "use the id that a finding shows in brackets");
      return Optional.of(
          suppression.toFinding(INVALID, "names no check", "it has no effect", remedy));
    }
    if (!suppression.hasReason()) {
      String remedy = "make its value a sentence that says why the danger is acceptable";
      return Optional.of(
          suppression.toFinding(INVALID, "gives no reason", "it has no effect", remedy));
    }
    return isUnused
        ? Optional.of(
            suppression.toFinding(
                UNUSED, "matches no finding", "it would hide a later mistake", "remove it"))
        : Optional.empty();
  }

  private static Finding mask(Finding finding, Secrets secrets) {
    return new Finding(
        finding.check(),
        finding.subjectKind(),
        finding.subject(),
        secrets.maskText(finding.problem()),
        secrets.maskText(finding.consequence()),
        secrets.maskText(finding.remedy()),
        finding.command().stream().map(secrets::maskText).toList(),
        finding.part(),
        finding.partName(),
        finding.severity());
  }

  /** Returns the findings of some severities. */
  public List<Finding> select(Finding.Severity... severities) {
    return findings.stream().filter(each -> List.of(severities).contains(each.severity())).toList();
  }

  /** Returns the findings that an earlier verification did not report. */
  public List<Finding> findingsSince(Verification earlier) {
    Set<List<String>> known = new HashSet<>();
    earlier.findings.forEach(finding -> known.add(identity(finding)));
    return findings.stream().filter(finding -> !known.contains(identity(finding))).toList();
  }

  /**
   * Returns the new dangers. A partial repair changes the text of a finding, so a check must also
   * report its subject more often than before.
   */
  public List<Finding> dangersSince(Verification earlier) {
    return select(Finding.Severity.DANGER).stream()
        .filter(danger -> countAlike(danger) > earlier.countAlike(danger))
        .toList();
  }

  private long countAlike(Finding danger) {
    return select(Finding.Severity.DANGER).stream()
        .filter(
            each -> each.check().equals(danger.check()) && each.subject().equals(danger.subject()))
        .count();
  }

  /** Leaves out the consequence, which may list resources that have nothing to do with a change. */
  private static List<String> identity(Finding finding) {
    return List.of(finding.check(), finding.subject(), finding.problem());
  }
}
