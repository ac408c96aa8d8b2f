package dev.drover.rules.migration;

import dev.drover.rules.source.PolicyManifest.Entry;
import dev.drover.rules.source.StoredRules;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Holds the result of a migration.
 *
 * @param rules the rules in today's names; each of the user's rules keeps its file and line
 * @param edits the places that had a name of an earlier release
 * @param copy null unless the rules were a whole copy, and have become a policy
 */
public record MigratedRules(StoredRules rules, List<RuleEdit> edits, @Nullable ConvertedCopy copy) {
  /**
   * Describes how a whole copy differs from the rules that it was made of.
   *
   * @param origin the version that the copy was made of
   * @param entries the built-in rules that the user has edited or deleted
   * @param added the names of the rules that the user wrote
   * @param changedSince the built-in rules that the user has edited, and a later release as well
   */
  public record ConvertedCopy(
      String origin, List<Entry> entries, List<String> added, List<String> changedSince) {}
}
