package dev.drover.rules.migration;

import dev.drover.rules.source.StoredRules;

/** Migrates the rules that any release has stored. It works in memory, and writes nothing. */
public final class RuleMigration {
  private RuleMigration() {}

  /** Returns rules that have the same effect in today's names. */
  public static MigratedRules migrate(StoredRules stored) {
    return new MigratedRules(stored);
  }
}
