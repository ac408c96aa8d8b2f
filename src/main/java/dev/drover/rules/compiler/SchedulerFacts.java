package dev.drover.rules.compiler;

import dev.drover.rules.source.FactCatalogue;
import dev.drover.rules.source.FactCatalogue.FactDescription;
import dev.drover.rules.source.FactContract;
import dev.drover.rules.source.StageNames;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Knows when the scheduler gives facts to the rules, and when it reads their conclusions. Each fact
 * declares that by an annotation of {@code dev.drover.model.contract}.
 */
final class SchedulerFacts {
  private static final Map<String, FactContract> CONTRACTS =
      FactCatalogue.load().facts().stream()
          .collect(Collectors.toMap(FactDescription::name, FactDescription::contract));

  private SchedulerFacts() {}

  /** Returns whether a fact exists only for the checks of {@code cluster verify}. */
  static boolean isOnlyForChecks(String fact) {
    return contractOf(fact).filter(each -> each.knownFrom().equals(StageNames.VERIFY)).isPresent();
  }

  /** Returns whether a fact exists only for the problems of {@code status}. */
  static boolean isOnlyForDiagnosis(String fact) {
    return contractOf(fact)
        .filter(each -> each.knownFrom().equals(StageNames.DIAGNOSE))
        .isPresent();
  }

  /** Returns whether Drover defines a fact. */
  static boolean isBuiltIn(String fact) {
    return CONTRACTS.containsKey(fact);
  }

  private static Optional<FactContract> contractOf(String fact) {
    return Optional.ofNullable(CONTRACTS.get(fact));
  }

  /**
   * Returns the first stage that sees a fact which the scheduler inserts; empty for other facts.
   */
  static Optional<String> insertedFor(String fact) {
    return contractOf(fact).map(FactContract::insertedFor).filter(stage -> !stage.isEmpty());
  }

  /** Returns the last stage in which a conclusion has an effect; empty for other facts. */
  static Optional<String> lastReadAfter(String fact) {
    if (isOnlyForDiagnosis(fact)) {
      return Optional.of(StageNames.DIAGNOSE);
    }
    if (isOnlyForChecks(fact)) {
      return Optional.of(StageNames.VERIFY);
    }
    return contractOf(fact).map(FactContract::concludedUntil).filter(stage -> !stage.isEmpty());
  }
}
