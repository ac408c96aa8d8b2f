package dev.drover.model;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collector;
import java.util.stream.Collectors;

/** Groups the elements of a stream, and keeps the keys in the order of their first appearance. */
public final class Grouping {
  private Grouping() {}

  public static <T, K> Collector<T, ?, Map<K, List<T>>> by(Function<T, K> key) {
    return Collectors.groupingBy(key, LinkedHashMap::new, Collectors.toList());
  }
}
