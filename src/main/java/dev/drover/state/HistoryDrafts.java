package dev.drover.state;

import dev.drover.model.AgentId;
import dev.drover.model.status.ResourceHistory;
import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.RandomAccess;
import org.jspecify.annotations.Nullable;

/**
 * The histories of a node while they are being changed. Most changes concern one resource, and
 * touch none of the other histories.
 */
final class HistoryDrafts {
  /**
   * The histories that a draft has left, in which no name or id is repeated. Later drafts share
   * their positions until a history is added or removed.
   */
  private static final class IndexedHistories extends AbstractList<ResourceHistory>
      implements RandomAccess {
    private final List<ResourceHistory> histories;
    private final Map<String, Integer> positions;

    IndexedHistories(List<ResourceHistory> histories, Map<String, Integer> positions) {
      this.histories = histories;
      this.positions = positions;
    }

    @Override
    public ResourceHistory get(int index) {
      return histories.get(index);
    }

    @Override
    public int size() {
      return histories.size();
    }
  }

  private static final IndexedHistories NONE =
      new IndexedHistories(List.of(), Collections.emptyMap());

  /** The histories, except as far as {@link #opened} has them. */
  private IndexedHistories original = NONE;

  private Map<String, HistoryDraft> opened = new LinkedHashMap<>();

  HistoryDrafts(List<ResourceHistory> histories) {
    if (histories instanceof IndexedHistories indexed) {
      original = indexed;
    } else {
      histories.forEach(history -> opened.put(history.resource(), new HistoryDraft(history)));
    }
  }

  @Nullable HistoryDraft find(String resource) {
    Integer position = original.positions.get(resource);
    return position == null
        ? opened.get(resource)
        : opened.computeIfAbsent(resource, name -> new HistoryDraft(original.get(position)));
  }

  HistoryDraft findOrAdd(String resource, @Nullable AgentId agent) {
    HistoryDraft history = find(resource);
    if (history == null) {
      history = new HistoryDraft(new ResourceHistory(resource, agent, Map.of(), List.of()));
      opened.put(resource, history);
    }
    return history;
  }

  /** Returns all histories by name and in their order, in a map that the caller may change. */
  Map<String, HistoryDraft> all() {
    if (!original.isEmpty()) {
      Map<String, HistoryDraft> all = new LinkedHashMap<>();
      original.forEach(history -> all.put(history.resource(), new HistoryDraft(history)));
      all.putAll(opened);
      opened = all;
      original = NONE;
    }
    return opened;
  }

  List<ResourceHistory> toState() {
    if (opened.isEmpty()) {
      return original;
    }
    List<ResourceHistory> histories = new ArrayList<>(original.histories);
    boolean hasNewName = !original.positions.keySet().containsAll(opened.keySet());
    Map<String, Integer> positions =
        hasNewName ? new HashMap<>(original.positions) : original.positions;
    opened.forEach((resource, draft) -> {
      Integer position = positions.get(resource);
      if (position == null) {
        positions.put(resource, histories.size());
        histories.add(draft.toState());
      } else {
        histories.set(position, draft.toState());
      }
    });
    return new IndexedHistories(histories, positions);
  }
}
