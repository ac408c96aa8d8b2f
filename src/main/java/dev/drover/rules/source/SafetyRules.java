package dev.drover.rules.source;

import dev.drover.rules.source.PolicyManifest.Change;
import dev.drover.rules.source.RuleCatalogue.RuleDescription;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Knows the built-in rules that keep a service from running twice, or where it must not. A comment
 * behind the name marks each: {@code // safety}, or {@code // safety, corrected after 0.1.0} if its
 * text in that release was unsafe, or {@code // safety, needed after 0.5.0} if other rules of that
 * release did its work.
 */
public final class SafetyRules {
  private static final Pattern MARKER =
      Pattern.compile(
          "rule \"[^\"\\n]*\" // safety(?:, corrected after (?<corrected>\\S+)|, needed after (?<needed>\\S+))?\\n");

  private final RuleFolder folder;
  private final List<RuleDescription> builtIn;

  public SafetyRules(RuleFolder builtIn) {
    this.folder = builtIn;
    this.builtIn = RuleCatalogue.of(builtIn).rules();
  }

  /**
   * Lists the safety rules that a whole copy lacks.
   *
   * @param missing the names of those that it does not have
   * @param outdated the names of those that it has without a later correction
   */
  public record Gaps(List<String> missing, List<String> outdated) {
    public int count() {
      return missing.size() + outdated.size();
    }

    /** Describes the gaps as the end of a sentence about the copy. It names every rule. */
    public String describe() {
      return "lacks %d safety %s, so a service may run twice.%s%s"
          .formatted(
              count(),
              count() == 1 ? "rule" : "rules",
              list("Missing", missing),
              list("Corrected since", outdated));
    }

    private static String list(String title, List<String> names) {
      return names.isEmpty() ? "" : " " + title + ": `" + String.join("`, `", names) + "`.";
    }
  }

  /** Returns whether a built-in rule is a safety rule. */
  public static boolean isMarked(RuleDescription rule) {
    return MARKER.matcher(rule.text()).lookingAt();
  }

  /** Returns the last release in which a safety rule was unsafe; empty if it never was. */
  static Optional<String> correctedAfter(RuleDescription rule) {
    return findRelease(rule, "corrected");
  }

  private static Optional<String> findRelease(RuleDescription rule, String kind) {
    Matcher marker = MARKER.matcher(rule.text());
    return marker.lookingAt() ? Optional.ofNullable(marker.group(kind)) : Optional.empty();
  }

  /** Finds the safety rules that a whole copy lacks; empty if it has all. */
  public Optional<Gaps> findGaps(RuleFolder copy) {
    List<RuleDescription> rules =
        RuleCatalogue.of(EarlierCopy.complete(copy, () -> folder)).rules();
    Map<String, RuleDescription> byName =
        rules.stream()
            .collect(
                Collectors.toMap(RuleDescription::currentName, rule -> rule, (one, other) -> one));
    ReleaseHistory history = ReleaseHistory.endingWith(builtIn);
    Release origin = history.findOrigin(rules);
    List<String> missing = new ArrayList<>();
    List<String> outdated = new ArrayList<>();
    for (RuleDescription rule : builtIn.stream().filter(SafetyRules::isMarked).toList()) {
      RuleDescription copied = byName.get(rule.name());
      Optional<List<Release>> corrected = correctedAfter(rule).map(history::after);
      if (copied == null) {
        if (isNeededIn(origin, rule, history)) {
          missing.add(rule.name());
        }
      } else if (corrected.isPresent() && isUncorrected(copied, corrected.get(), history, origin)) {
        outdated.add(rule.name());
      }
    }
    return Optional.of(new Gaps(missing, outdated)).filter(gaps -> gaps.count() > 0);
  }

  private static boolean isNeededIn(Release origin, RuleDescription rule, ReleaseHistory history) {
    return findRelease(rule, "needed")
        .map(last -> history.after(last).contains(origin))
        .orElse(true);
  }

  /** An edited rule counts as being from the same release as the rest of its copy. */
  private static boolean isUncorrected(
      RuleDescription copied, List<Release> corrected, ReleaseHistory history, Release origin) {
    boolean isEdited = history.releases().stream().noneMatch(release -> release.contains(copied));
    return isEdited
        ? !corrected.contains(origin)
        : corrected.stream().noneMatch(release -> release.contains(copied));
  }

  /** Returns the entries of a manifest that disable or replace a safety rule. */
  public List<PolicyManifest.Entry> findEntries(PolicyManifest manifest) {
    List<String> names =
        builtIn.stream().filter(SafetyRules::isMarked).map(RuleDescription::name).toList();
    return manifest.entries().stream()
        .filter(
            entry ->
                names.contains(entry.currentName())
                    || !Collections.disjoint(
                        names, RetiredRules.ownSuccessorsOf(entry.currentName())))
        .toList();
  }

  /** Returns a warning for each safety rule that a manifest disables or replaces. */
  public List<String> describeRisks(PolicyManifest manifest) {
    return findEntries(manifest).stream()
        .map(
            entry ->
                "%s:%d: the safety rule `%s` is %s%nhint: to use the built-in rule, remove this entry%s"
                    .formatted(
                        manifest.displayPath(),
                        entry.position().line(),
                        entry.rule(),
                        entry.change() == Change.DISABLE
                            ? "disabled, so a service may run twice"
                            : "replaced, so its corrections do not reach this policy",
                        entry.change() == Change.DISABLE ? "" : " and your rule"))
        .toList();
  }
}
