package dev.drover.change.edit;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The words of a command, divided by keywords such as {@code op} and {@code meta}. */
public final class WordSections {
  private final List<String> first = new ArrayList<>();
  private final Map<String, List<List<String>>> sections = new LinkedHashMap<>();

  /**
   * Divides words.
   *
   * @param words null if there are none
   * @param keywords each begins a section, and may occur several times
   */
  public WordSections(@Nullable List<String> words, String... keywords) {
    if (words == null) {
      return;
    }
    List<String> current = first;
    for (String word : words) {
      if (List.of(keywords).contains(word)) {
        current = new ArrayList<>();
        sections.computeIfAbsent(word, unseen -> new ArrayList<>()).add(current);
      } else {
        current.add(word);
      }
    }
  }

  /** Returns the words before the first keyword. */
  public List<String> first() {
    return first;
  }

  /** Returns these words without those before the first keyword. */
  WordSections withoutFirst() {
    WordSections rest = new WordSections(null);
    rest.sections.putAll(sections);
    return rest;
  }

  public boolean has(String keyword) {
    return sections.containsKey(keyword);
  }

  /** Returns those of some keywords that occur. */
  List<String> present(String... keywords) {
    return Stream.of(keywords).filter(this::has).toList();
  }

  /** Returns the words after each occurrence of a keyword. */
  List<List<String>> each(String keyword) {
    return sections.getOrDefault(keyword, List.of());
  }

  /** Returns the words after all occurrences of a keyword. */
  public List<String> after(String keyword) {
    return each(keyword).stream().flatMap(List::stream).toList();
  }
}
