package dev.drover.scheduler.facts;

import dev.drover.model.fact.OperationResultCodes;
import dev.drover.model.status.OcfExitCode;
import dev.drover.model.status.OperationRecord;
import java.util.ArrayList;
import java.util.List;

/** Keeps each distinct operation outcome once. */
final class DistinctOutcomes {
  private final List<OperationResultCodes> outcomes = new ArrayList<>();

  /** A list with a single outcome for each entry in {@link #outcomes}, in the same order. */
  private final List<List<OperationResultCodes>> singletonLists = new ArrayList<>();

  /** The index of the last outcome found. Most results have the same outcome as the one before. */
  private int lastIndex;

  /** Returns all outcomes in the order in which they were found. */
  List<OperationResultCodes> outcomes() {
    return outcomes;
  }

  /** Returns the outcome of each record. */
  List<OperationResultCodes> findOrAdd(List<OperationRecord> records) {
    if (records.size() == 1) {
      findOrAdd(records.get(0));
      return singletonLists.get(lastIndex);
    }
    List<OperationResultCodes> found = new ArrayList<>(records.size());
    records.forEach(record -> found.add(findOrAdd(record)));
    return List.copyOf(found);
  }

  /** Returns the outcome of a record. A degraded result counts as its healthy counterpart. */
  OperationResultCodes findOrAdd(OperationRecord record) {
    String operation = OperationFacts.factName(record.operation().text(), record.intervalMs());
    int exitCode = OcfExitCode.withoutDegraded(record.operation(), record.exitCode());
    if (!isOutcomeOf(lastIndex, operation, record, exitCode)) {
      lastIndex = 0;
      while (lastIndex < outcomes.size() && !isOutcomeOf(lastIndex, operation, record, exitCode)) {
        lastIndex++;
      }
    }
    if (lastIndex == outcomes.size()) {
      OperationResultCodes outcome =
          new OperationResultCodes(operation, record.status(), exitCode, record.expectedExitCode());
      outcomes.add(outcome);
      singletonLists.add(List.of(outcome));
    }
    return outcomes.get(lastIndex);
  }

  private boolean isOutcomeOf(int index, String operation, OperationRecord record, int exitCode) {
    return index < outcomes.size()
        && outcomes
            .get(index)
            .matches(operation, record.status(), exitCode, record.expectedExitCode());
  }
}
