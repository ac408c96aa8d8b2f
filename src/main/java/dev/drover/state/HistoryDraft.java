package dev.drover.state;

import dev.drover.model.AgentId;
import dev.drover.model.status.OperationRecord;
import dev.drover.model.status.ResourceHistory;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** A history that is copied on first use, because most changes concern only one resource. */
final class HistoryDraft {
  final @Nullable AgentId agent;
  private final ResourceHistory original;
  private @Nullable Map<String, String> attributesCopy;
  private @Nullable Map<String, OperationRecord> operationsById;

  HistoryDraft(ResourceHistory original) {
    this.agent = original.agent();
    this.original = original;
  }

  Map<String, String> attributes() {
    if (attributesCopy == null) {
      attributesCopy = new LinkedHashMap<>(original.attributes());
    }
    return attributesCopy;
  }

  Map<String, OperationRecord> operations() {
    if (operationsById == null) {
      operationsById = new LinkedHashMap<>();
      for (OperationRecord operation : original.operations()) {
        operationsById.put(operation.id(), operation);
      }
    }
    return operationsById;
  }

  ResourceHistory toState() {
    if (attributesCopy == null && operationsById == null && !hasRepeatedId()) {
      return original;
    }
    return new ResourceHistory(
        original.resource(),
        agent,
        new LinkedHashMap<>(attributes()),
        List.copyOf(operations().values()));
  }

  /** A CIB may repeat the id of an operation. A draft keeps only the last of these. */
  private boolean hasRepeatedId() {
    List<OperationRecord> all = original.operations();
    for (int later = 1; later < all.size(); later++) {
      for (int earlier = 0; earlier < later; earlier++) {
        if (all.get(earlier).id().equals(all.get(later).id())) {
          return true;
        }
      }
    }
    return false;
  }

  void endRecurring(Predicate<OperationRecord> which) {
    Predicate<OperationRecord> hasEnded = which.and(operation -> operation.intervalMs() > 0);
    operations().values().removeIf(hasEnded.and(operation -> !operation.recordsLastFailure()));
    operations()
        .replaceAll(
            (id, operation) -> hasEnded.test(operation) ? markCancelled(operation) : operation);
  }

  private static OperationRecord markCancelled(OperationRecord failure) {
    Map<String, String> marked = new LinkedHashMap<>(failure.attributes());
    marked.put(OperationRecord.CANCELLED, "1");
    return failure.withAttributes(marked);
  }
}
