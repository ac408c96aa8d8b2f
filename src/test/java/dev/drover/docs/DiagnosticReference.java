package dev.drover.docs;

import dev.drover.format.yaml.DiagnosticCatalogue;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Generates the manual's lists of findings, problems and warnings about tests. */
final class DiagnosticReference {
  private DiagnosticReference() {}

  static String render(DiagnosticCatalogue catalogue) {
    List<String> paragraphs = new ArrayList<>();
    String topic = "";
    for (DiagnosticCatalogue.Entry entry : catalogue.read()) {
      if (!entry.topic().equals(topic)) {
        topic = entry.topic();
        paragraphs.add("## " + topic);
      }
      paragraphs.add("### " + entry.id());
      paragraphs.add(entry.text());
      List<String> notes = new ArrayList<>();
      if (!entry.severities().isEmpty()) {
        notes.add("Severity: `" + String.join("` or `", entry.severities()) + "`.");
      }
      if (entry.page() != null) {
        Path link = Path.of("docs/reference").relativize(Path.of(entry.page()));
        notes.add("See [%s](%s).".formatted(link.getFileName(), link));
      }
      if (!notes.isEmpty()) {
        paragraphs.add(String.join(" ", notes));
      }
    }
    return String.join("\n\n", paragraphs);
  }
}
