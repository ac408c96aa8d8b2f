package dev.drover.format.yaml;

import dev.drover.format.InputException;
import dev.drover.format.PackagedText;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The explanations of the ids in Drover's output, for {@code drover explain} and the manual. */
public enum DiagnosticCatalogue {
  FINDINGS("findings.yaml", "a finding of `drover cluster verify`", List.of("warning")),
  PROBLEMS("problems.yaml", "a problem that `drover status` reports", List.of()),
  TEST_WARNINGS("test-warnings.yaml", "a warning of `drover test`", List.of());

  /**
   * Explains one id.
   *
   * @param topic the heading under which the manual lists it
   * @param severities those that a finding can have; empty in other catalogues
   * @param text paragraphs whose lines fit a terminal
   * @param page the path of a page that says more, below the installation
   */
  public record Entry(
      String id, String topic, List<String> severities, String text, @Nullable String page) {}

  private final String file;
  private final String description;
  private final List<String> defaultSeverities;

  DiagnosticCatalogue(String file, String description, List<String> defaultSeverities) {
    this.file = file;
    this.description = description;
    this.defaultSeverities = defaultSeverities;
  }

  /** Returns what an id of this catalogue names, as the end of "ID is". */
  public String description() {
    return description;
  }

  /** Reads the entries, in the order of their file. */
  public List<Entry> read() {
    List<Entry> entries = new ArrayList<>();
    for (var topic : parse().entries().entrySet()) {
      YamlNodes.asMap(topic.getValue().value())
          .entries()
          .forEach((id, entry) -> entries.add(readEntry(id, topic.getKey(), entry.value())));
    }
    return entries;
  }

  public List<String> readIds() {
    return read().stream().map(Entry::id).toList();
  }

  private YamlNode.Mapping parse() {
    String text = PackagedText.read(DiagnosticCatalogue.class, "/dev/drover/" + file);
    try {
      return YamlNodes.asMap(YamlTreeReader.parse(text, new ProblemCollector(file)));
    } catch (InputException invalid) {
      throw new IllegalStateException(invalid);
    }
  }

  private Entry readEntry(String id, String topic, YamlNode entry) {
    YamlNode.Mapping fields = YamlNodes.asMap(entry);
    List<String> severities = YamlNodes.textItems(YamlNodes.get(fields, "severity"));
    return new Entry(
        id,
        topic,
        severities.isEmpty() ? defaultSeverities : severities,
        Objects.requireNonNull(YamlNodes.getText(fields, "text"), id + " has no text"),
        YamlNodes.getText(fields, "see"));
  }
}
