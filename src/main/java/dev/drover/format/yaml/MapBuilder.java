package dev.drover.format.yaml;

import dev.drover.format.yaml.YamlNode.Entry;
import dev.drover.format.yaml.YamlNode.TextPosition;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Builds a map, in the order in which keys are added. */
final class MapBuilder {
  private final Map<String, Entry> entries = new LinkedHashMap<>();

  /** Adds an entry, unless there is no value. */
  MapBuilder put(String key, @Nullable YamlNode value) {
    if (value != null) {
      entries.put(key, new Entry(TextPosition.START, value));
    }
    return this;
  }

  /** Adds a text, unless there is none. An empty text is a value. */
  MapBuilder put(String key, @Nullable String value) {
    return value == null ? this : put(key, new YamlNode.Scalar(value, false, TextPosition.START));
  }

  MapBuilder putAll(MapBuilder other) {
    entries.putAll(other.entries);
    return this;
  }

  boolean isEmpty() {
    return entries.isEmpty();
  }

  boolean hasOnlyKey(String key) {
    return entries.keySet().equals(Set.of(key));
  }

  YamlNode build() {
    return new YamlNode.Mapping(entries, TextPosition.START);
  }

  @Nullable YamlNode buildUnlessEmpty() {
    return isEmpty() ? null : build();
  }
}
