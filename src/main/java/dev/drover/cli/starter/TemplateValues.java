package dev.drover.cli.starter;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Holds the values that a {@link Template} inserts, and the conditions that it tests. */
final class TemplateValues {
  private final Map<String, Function<UnaryOperator<String>, String>> texts = new HashMap<>();
  private final Map<String, List<TemplateValues>> rows = new HashMap<>();
  private final Set<String> flags = new HashSet<>();

  /** Sets a text, unless it is null. */
  TemplateValues put(String name, @Nullable String text) {
    return text == null ? this : putList(name, List.of(text));
  }

  /** Sets texts that are inserted with commas between them. */
  TemplateValues putList(String name, List<String> items) {
    texts.put(name, quote -> items.stream().map(quote).collect(Collectors.joining(", ")));
    return this;
  }

  /** Sets entries that are inserted as {@code key: value}, with commas between them. */
  TemplateValues putMap(String name, Map<String, String> entries) {
    texts.put(
        name,
        quote ->
            entries.entrySet().stream()
                .map(entry -> quote.apply(entry.getKey()) + ": " + quote.apply(entry.getValue()))
                .collect(Collectors.joining(", ")));
    return this;
  }

  /** Adds a repetition of an {@code %each} block, and returns its values. */
  TemplateValues addRow(String name) {
    TemplateValues row = new TemplateValues();
    rows.computeIfAbsent(name, first -> new ArrayList<>()).add(row);
    return row;
  }

  void setFlag(String name) {
    flags.add(name);
  }

  boolean has(String name) {
    return texts.containsKey(name) || rows.containsKey(name) || flags.contains(name);
  }

  List<TemplateValues> rows(String name) {
    return rows.getOrDefault(name, List.of());
  }

  String format(String name, UnaryOperator<String> quote) {
    return Objects.requireNonNull(texts.get(name), name).apply(quote);
  }
}
