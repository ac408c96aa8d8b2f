package dev.drover.rules.migration;

import dev.drover.rules.source.StoredRules;

/** Holds the result of a migration. */
public record MigratedRules(StoredRules rules) {}
