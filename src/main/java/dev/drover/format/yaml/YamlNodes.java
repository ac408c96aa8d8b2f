package dev.drover.format.yaml;

import dev.drover.format.yaml.YamlNode.Entry;
import dev.drover.format.yaml.YamlNode.Mapping;
import dev.drover.format.yaml.YamlNode.Scalar;
import dev.drover.format.yaml.YamlNode.Sequence;
import dev.drover.format.yaml.YamlNode.TextPosition;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * Creates nodes, and copies of nodes with a change. Unchanged parts of a copy are the same objects,
 * by which {@link YamlEditor} recognizes them.
 */
public final class YamlNodes {
  private YamlNodes() {}

  /** Writes a text so that every YAML parser reads it unchanged, also inside of brackets. */
  public static String formatText(String text) {
    return YamlRenderer.isAmbiguous(text) ? YamlRenderer.quoted(text) : YamlRenderer.scalar(text);
  }

  public static YamlNode text(String value) {
    return new Scalar(value, TextPosition.START);
  }

  public static Sequence list(List<? extends YamlNode> items) {
    return new Sequence(List.copyOf(items), TextPosition.START);
  }

  public static Sequence texts(List<String> values) {
    return list(values.stream().map(YamlNodes::text).toList());
  }

  public static Mapping map() {
    return new Mapping(Map.of(), TextPosition.START);
  }

  /** Creates a map of texts. */
  public static Mapping texts(Map<String, String> values) {
    return withTexts(map(), values);
  }

  /** Returns a copy of the map in which these keys have these texts. */
  public static Mapping withTexts(Mapping old, Map<String, String> values) {
    Mapping map = old;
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
  public static @Nullable YamlNode get(Mapping map, String key) {
    Entry entry = map.entries().get(key);
    return entry == null ? null : entry.value();
  }

  /** Returns the value of a key if it is a text; null if it is not. */
  public static @Nullable String getText(Mapping map, String key) {
    return get(map, key) instanceof Scalar text ? text.value() : null;
  }

  /** Returns the items of a list, or a single node as the only item; empty for null. */
  public static List<YamlNode> items(@Nullable YamlNode node) {
    if (node == null) {
      return List.of();
    }
    return node instanceof Sequence list ? list.items() : List.of(node);
  }

  /** Returns a copy of a map with another value for a key. A new key becomes the last one. */
  public static Mapping with(Mapping map, String key, YamlNode value) {
    return with(map, key, value, List.of());
  }

  /** Returns a mapping with another value for a key that it has. The key keeps its position. */
  public static Mapping withValue(YamlNode map, String key, YamlNode value) {
    Map<String, Entry> entries = new LinkedHashMap<>(((Mapping) map).entries());
    entries.computeIfPresent(key, (name, entry) -> new Entry(entry.keyPosition(), value));
    return new Mapping(entries, map.position());
  }

  /**
   * Returns a copy of a map with another value for a key.
   *
   * @param order the usual order of keys, by which a new key gets its place
   */
  public static Mapping with(Mapping map, String key, YamlNode value, List<String> order) {
    if (get(map, key) == value) {
      return map;
    }
    Entry entry = new Entry(TextPosition.START, value);
    Map<String, Entry> entries = new LinkedHashMap<>();
    int place = order.indexOf(key);
    map.entries()
        .forEach((existingKey, existing) -> {
          boolean isLater = place >= 0 && order.indexOf(existingKey) > place;
          if (isLater && !map.entries().containsKey(key)) {
            entries.putIfAbsent(key, entry);
          }
          entries.put(existingKey, existing);
        });
    entries.put(key, entry);
    return new Mapping(entries, map.position());
  }

  /** Returns a copy of a map without a key; the same map if it does not contain the key. */
  public static Mapping without(Mapping map, String key) {
    if (!map.entries().containsKey(key)) {
      return map;
    }
    Map<String, Entry> entries = new LinkedHashMap<>(map.entries());
    entries.remove(key);
    return new Mapping(entries, map.position());
  }

  /** Returns the texts among the {@link #items}. */
  public static List<String> textItems(@Nullable YamlNode node) {
    return items(node).stream()
        .filter(Scalar.class::isInstance)
        .map(item -> ((Scalar) item).value())
        .toList();
  }

  /** Returns the maps among the {@link #items}. */
  public static List<Mapping> mapItems(@Nullable YamlNode node) {
    return items(node).stream().filter(Mapping.class::isInstance).map(Mapping.class::cast).toList();
  }

  /** Returns a node if it is a map, and otherwise an empty map. */
  public static Mapping asMap(@Nullable YamlNode node) {
    return node instanceof Mapping map ? map : map();
  }

  /** Returns a copy of a tree in which each scalar has a new value. */
  static YamlNode replaceTexts(YamlNode node, UnaryOperator<String> change) {
    if (node instanceof Scalar text) {
      return new Scalar(change.apply(text.value()), text.isMissing(), text.position());
    }
    if (node instanceof Sequence list) {
      var items = list.items().stream().map(item -> replaceTexts(item, change)).toList();
      return new Sequence(items, list.position());
    }
    Map<String, Entry> all = new LinkedHashMap<>(((Mapping) node).entries());
    all.replaceAll((key, old) -> new Entry(old.keyPosition(), replaceTexts(old.value(), change)));
    return new Mapping(all, node.position());
  }
}
