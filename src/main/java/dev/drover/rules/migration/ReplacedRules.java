package dev.drover.rules.migration;

import dev.drover.rules.source.Policy;
import dev.drover.rules.source.PolicyManifest;
import dev.drover.rules.source.ReviewMark;
import dev.drover.rules.source.RuleCatalogue;
import dev.drover.rules.source.RuleCatalogue.RuleDescription;
import dev.drover.rules.source.RuleFingerprint;
import dev.drover.rules.source.RuleFolder;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Finds the replacements of a policy whose originals are outdated. A rule's {@link ReviewMark}
 * names its original. Without one, the original is the released version that is most like the rule.
 */
public final class ReplacedRules {
  private final ReleaseHistory history;
  private final @Nullable String copiedRelease;

  private ReplacedRules(ReleaseHistory history, @Nullable String copiedRelease) {
    this.history = history;
    this.copiedRelease = copiedRelease;
  }

  /**
   * Returns the outdated copies in the order of the policy's files.
   *
   * @param copiedRelease the release that was copied, if the policy is a converted whole copy
   */
  public static List<OutdatedCopy> findOutdated(
      Policy policy, RuleFolder builtIn, @Nullable String copiedRelease) {
    Set<String> replaced =
        policy.manifest().entries().stream()
            .filter(entry -> entry.change() == PolicyManifest.Change.REPLACE)
            .map(PolicyManifest.Entry::rule)
            .collect(Collectors.toSet());
    if (replaced.isEmpty()) {
      return List.of();
    }
    RuleCatalogue today = RuleCatalogue.of(builtIn);
    ReplacedRules rules =
        new ReplacedRules(ReleaseHistory.endingWith(today.rules()), copiedRelease);
    return RuleCatalogue.of(policy.ownRules()).rules().stream()
        .filter(own -> replaced.contains(own.name()))
        .flatMap(own -> today.find(own.name()).flatMap(rule -> rules.check(own, rule)).stream())
        .toList();
  }

  private Optional<OutdatedCopy> check(RuleDescription own, RuleDescription builtIn) {
    List<RuleVersion> versions = versionsOf(builtIn);
    List<String> marks = ReviewMark.fingerprintsIn(own);
    RuleVersion original =
        marks.isEmpty() ? inferOriginal(own, versions) : findNewest(marks, versions).orElse(null);
    boolean isCurrent =
        original != null && original.fingerprints().contains(RuleFingerprint.of(builtIn));
    return isCurrent ? Optional.empty() : Optional.of(new OutdatedCopy(own, builtIn, original));
  }

  /** Returns the rule as each release has it, beginning with this one. */
  private List<RuleVersion> versionsOf(RuleDescription builtIn) {
    List<RuleVersion> versions = new ArrayList<>();
    for (Release release : history.releases()) {
      RuleVersion.find(builtIn, release).ifPresent(versions::add);
    }
    Collections.reverse(versions);
    return versions;
  }

  private static Optional<RuleVersion> findNewest(
      List<String> fingerprints, List<RuleVersion> versions) {
    return versions.stream()
        .filter(version -> !Collections.disjoint(version.fingerprints(), fingerprints))
        .findFirst();
  }

  private RuleVersion inferOriginal(RuleDescription own, List<RuleVersion> versions) {
    return findNewest(List.of(RuleFingerprint.of(own)), versions)
        .or(() -> findRelease(copiedRelease, versions))
        .orElseGet(() -> findMostSimilar(own, versions));
  }

  /** If the text does not tell the versions apart, the rule was written for the last release. */
  private RuleVersion findMostSimilar(RuleDescription own, List<RuleVersion> versions) {
    RuleVersion assumed =
        findRelease(history.previous().version(), versions).orElse(versions.get(0));
    return versions.stream()
        .filter(version -> version.resembles(own))
        .filter(version -> version.distanceTo(own) < assumed.distanceTo(own))
        .min(Comparator.comparingInt(version -> version.distanceTo(own)))
        .orElse(assumed);
  }

  private static Optional<RuleVersion> findRelease(
      @Nullable String release, List<RuleVersion> versions) {
    return versions.stream().filter(version -> version.release().equals(release)).findFirst();
  }
}
