package dev.drover.raft;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Checks the entries of a member against the appends that were acknowledged to clients. Each append
 * must have a unique text. An entry that was not acknowledged may be there or not.
 */
public final class AppendHistory {
  private final Map<Long, String> acknowledged = new TreeMap<>();
  private final List<String> problems = new ArrayList<>();
  private final List<List<String>> reads = new ArrayList<>();

  /** Records an acknowledged append, from any thread. */
  public synchronized void recordAcknowledged(long index, String entry) {
    String before = acknowledged.put(index, entry);
    if (before != null) {
      problems.add("index " + index + " was acknowledged for `" + before + "` and `" + entry + "`");
    }
  }

  /** Records the entries that a client has read, from any thread. */
  public synchronized void recordRead(List<String> entries) {
    reads.add(List.copyOf(entries));
  }

  /** Returns the number of acknowledged appends. */
  public synchronized int size() {
    return acknowledged.size();
  }

  /** Returns what is wrong with a member that has these entries in this order. */
  public synchronized List<String> findProblems(List<String> entries) {
    List<String> problemsFound = new ArrayList<>(problems);
    Map<String, Integer> positions = new HashMap<>();
    for (int i = 0; i < entries.size(); i++) {
      if (positions.putIfAbsent(entries.get(i), i) != null) {
        problemsFound.add("`" + entries.get(i) + "` is there twice");
      }
    }
    int lastPosition = -1;
    for (Map.Entry<Long, String> append : acknowledged.entrySet()) {
      Integer position = positions.get(append.getValue());
      if (position == null) {
        problemsFound.add(
            "`" + append.getValue() + "` was acknowledged at " + append.getKey() + " and is lost");
      } else if (position < lastPosition) {
        problemsFound.add("`" + append.getValue() + "` comes before one with a lower index");
      } else {
        lastPosition = position;
      }
    }
    for (List<String> read : reads) {
      int commonLength = Math.min(read.size(), entries.size());
      if (read.size() > commonLength || !read.equals(entries.subList(0, commonLength))) {
        problemsFound.add("a read of " + read.size() + " entries differs from the final ones");
      }
    }
    return problemsFound;
  }

  /** Returns what is wrong with a member that has applied these entries, by index. */
  synchronized List<String> findProblems(Map<Long, String> applied) {
    List<String> problemsFound =
        new ArrayList<>(findProblems(List.copyOf(new TreeMap<>(applied).values())));
    acknowledged.forEach((index, entry) -> {
      String appliedEntry = applied.get(index);
      if (appliedEntry != null && !appliedEntry.equals(entry)) {
        problemsFound.add(
            "index " + index + ": acknowledged `" + entry + "`, holds `" + appliedEntry + "`");
      }
    });
    return problemsFound;
  }
}
