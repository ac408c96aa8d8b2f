package dev.drover.rules.example;

import dev.drover.format.yaml.YamlNodes;
import dev.drover.model.Score;
import java.lang.reflect.RecordComponent;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Writes a fact as {@link FactReader} reads it, so that an author can copy it into an example. */
public final class FactWriter {
  private FactWriter() {}

  /** Returns a fact on one line, without the fields that have their default. */
  static String write(Object fact) {
    return fact.getClass().getSimpleName() + ": " + writeValue(fact);
  }

  /** Returns the value of a field on one line. */
  public static String writeValue(@Nullable Object value) {
    if (value instanceof Record fact && !(value instanceof Score)) {
      return writeValue(findStatedFields(fact));
    }
    if (value instanceof Map<?, ?> map) {
      return map.entrySet().stream()
          .map(entry -> writeValue(entry.getKey()) + ": " + writeValue(entry.getValue()))
          .collect(Collectors.joining(", ", "{", "}"));
    }
    if (value instanceof Collection<?> items) {
      return items.stream().map(FactWriter::writeValue).collect(Collectors.joining(", ", "[", "]"));
    }
    if (value instanceof String text) {
      return YamlNodes.formatText(text);
    }
    return value instanceof Enum<?> constant ? constant.name() : String.valueOf(value);
  }

  private static Map<String, @Nullable Object> findStatedFields(Record fact) {
    Map<String, @Nullable Object> values = FactFields.valuesOf(fact);
    Map<String, @Nullable Object> stated = new LinkedHashMap<>();
    for (RecordComponent field : fact.getClass().getRecordComponents()) {
      String source = FactFields.sourceOfDefault(field);
      Object usual = source == null ? FactFields.defaultOf(field) : values.get(source);
      Object value = values.get(field.getName());
      // A reader cannot guess which constant is the default.
      if (value instanceof Enum || !Objects.equals(value, usual)) {
        stated.put(field.getName(), value);
      }
    }
    return stated;
  }
}
