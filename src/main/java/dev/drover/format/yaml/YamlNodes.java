package dev.drover.format.yaml;

import dev.drover.format.yaml.YamlNode.Entry;
import dev.drover.format.yaml.YamlNode.TextPosition;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Creates nodes, and copies of nodes with a change. Unchanged parts of a copy are the same objects,
 * by which {@link YamlEditor} recognizes them.
 */
public final class YamlNodes {
  private YamlNodes() {}

  public static YamlNode text(String value) {
    return new YamlNode.Scalar(value, TextPosition.START);
  }

  public static YamlNode.Sequence list(List<? extends YamlNode> items) {
    return new YamlNode.Sequence(List.copyOf(items), TextPosition.START);
  }

  public static YamlNode.Sequence texts(List<String> values) {
    return list(values.stream().map(YamlNodes::text).toList());
  }

  public static YamlNode.Mapping map() {
    return new YamlNode.Mapping(Map.of(), TextPosition.START);
  }

  /** Creates a map of texts. */
  public static YamlNode.Mapping texts(Map<String, String> values) {
    return withTexts(map(), values);
  }

  /** Returns a copy of the map in which these keys have these texts. */
  public static YamlNode.Mapping withTexts(YamlNode.Mapping old, Map<String, String> values) {
    YamlNode.Mapping map = old;
    for (Map.Entry<String, String> value : values.entrySet()) {
      map = with(map, value.getKey(), text(value.getValue()));
    }
    return map;
  }

  /** Returns a node as YAML on one line. */
  public static String toLine(YamlNode node) {
    return YamlRenderer.onOneLine(node, YamlNodes::toLine);
  }

  /** Returns the value of a key; null if the map does not contain it. */
  public static @Nullable YamlNode get(YamlNode.Mapping map, String key) {
    Entry entry = map.entries().get(key);
    return entry == null ? null : entry.value();
  }

  /** Returns the value of a key if it is a text; null if it is not. */
  public static @Nullable String getText(YamlNode.Mapping map, String key) {
    return get(map, key) instanceof YamlNode.Scalar text ? text.value() : null;
  }

  /** Returns the items of a list, or a single node as the only item; empty for null. */
  public static List<YamlNode> items(@Nullable YamlNode node) {
    if (node == null) {
      return List.of();
    }
    return node instanceof YamlNode.Sequence list ? list.items() : List.of(node);
  }

  /** Returns a copy of a map with another value for a key. A new key becomes the last one. */
  public static YamlNode.Mapping with(YamlNode.Mapping map, String key, YamlNode value) {
    return with(map, key, value, List.of());
  }

  /**
   * Returns a copy of a map with another value for a key.
   *
   * @param order the usual order of keys, by which a new key gets its place
   */
  public static YamlNode.Mapping with(
      YamlNode.Mapping map, String key, YamlNode value, List<String> order) {
    if (get(map, key) == value) {
      return map;
    }
    Entry entry = new Entry(TextPosition.START, value);
    Map<String, Entry> entries = new LinkedHashMap<>();
    int place = order.indexOf(key);
    map.entries()
        .forEach(
            (existingKey, existing) -> {
              boolean isLater = place >= 0 && order.indexOf(existingKey) > place;
              if (isLater && !map.entries().containsKey(key)) {
                entries.putIfAbsent(key, entry);
              }
              entries.put(existingKey, existing);
            });
    entries.put(key, entry);
    return new YamlNode.Mapping(entries, map.position());
  }

  /** Returns a copy of a map without a key; the same map if it does not contain the key. */
  public static YamlNode.Mapping without(YamlNode.Mapping map, String key) {
    if (!map.entries().containsKey(key)) {
      return map;
    }
    Map<String, Entry> entries = new LinkedHashMap<>(map.entries());
    entries.remove(key);
    return new YamlNode.Mapping(entries, map.position());
  }

  /** Returns the texts among the {@link #items}. */
  public static List<String> textItems(@Nullable YamlNode node) {
    return items(node).stream()
        .filter(YamlNode.Scalar.class::isInstance)
        .map(item -> ((YamlNode.Scalar) item).value())
        .toList();
  }

  /** Returns the maps among the {@link #items}. */
  public static List<YamlNode.Mapping> mapItems(@Nullable YamlNode node) {
    return items(node).stream()
        .filter(YamlNode.Mapping.class::isInstance)
        .map(YamlNode.Mapping.class::cast)
        .toList();
  }

  /** Returns a node if it is a map, and otherwise an empty map. */
  public static YamlNode.Mapping asMap(@Nullable YamlNode node) {
    return node instanceof YamlNode.Mapping map ? map : map();
  }
}
