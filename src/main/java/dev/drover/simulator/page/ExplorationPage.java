package dev.drover.simulator.page;

import dev.drover.format.PrintableText;
import dev.drover.simulator.Violation;
import dev.drover.simulator.exploration.Effect;
import dev.drover.simulator.exploration.Exploration;
import dev.drover.simulator.exploration.FaultTable;
import dev.drover.simulator.exploration.FaultTable.Row;
import dev.drover.simulator.exploration.Finding;
import dev.drover.simulator.report.OutageReport;
import java.util.List;
import java.util.Map;

/** Writes the result of an exploration as one HTML file that needs neither network nor scripts. */
public final class ExplorationPage {
  /** With more services, each row lists only those that are affected. */
  private static final int MAX_COLUMNS = 6;

  private final StringBuilder html = new StringBuilder();

  private ExplorationPage() {}

  /** Creates the page. */
  public static String of(Exploration exploration) {
    ExplorationPage page = new ExplorationPage();
    page.appendBody(exploration);
    String style = SimulationPage.read("page.css") + SimulationPage.read("exploration.css");
    return SimulationPage.fill(
        "exploration.html",
        Map.of(
            "style",
            style,
            "style-hash",
            SimulationPage.hash(style),
            "title",
            escape("Faults of " + exploration.name()),
            "body",
            page.html.toString()));
  }

  private void appendBody(Exploration exploration) {
    append(
        "p",
        exploration.result() == Exploration.Result.PASSED ? "sentence" : "sentence failed",
        String.join(". ", exploration.conclusions()) + ".");
    appendList("Warnings", exploration.warnings());
    appendList("Not covered", exploration.coverage().gaps());
    for (Finding finding : exploration.findings()) {
      appendList(
          "Violation: " + finding.title(),
          finding.violations().stream().map(Violation::text).toList());
      finding.risks().forEach(risk -> append("p", "", "Risk: " + risk));
      if (finding.saved() != null) {
        html.append("<p>To reproduce it: <code>")
            .append(escape(finding.saved().command()))
            .append("</code></p>\n");
      }
    }
    for (OutageReport.Section section : OutageReport.of(exploration.outages())) {
      append("h2", "", section.title());
      section.lines().forEach(line -> append("p", "", line));
    }
    appendTable(exploration.table());
    appendList("Assumptions", exploration.assumptions());
  }

  private void appendTable(FaultTable table) {
    boolean hasColumns = table.services().size() <= MAX_COLUMNS;
    append("h2", "", "Single faults, with the simulated downtime");
    html.append("<div class=\"faults\"><table>\n<thead><tr>");
    append("th", "", "Fault");
    (hasColumns ? table.services() : List.of("Affected services"))
        .forEach(service -> append("th", "", service));
    if (table.hasFencing()) {
      append("th", "", "Fenced");
    }
    if (table.hasHarm()) {
      append("th", "", "Harmed although healthy");
    }
    html.append("</tr></thead>\n<tbody>\n");
    for (Row row : table.rows()) {
      html.append("<tr><th scope=\"row\" title=\"")
          .append(escape(String.join("; ", row.faults())))
          .append("\">")
          .append(escape(row.title()))
          .append("</th>");
      if (hasColumns) {
        row.effects().forEach(effect -> appendEffect("td", "", effect));
      } else {
        html.append("<td>");
        row.effects().stream()
            .filter(Effect::isChange)
            .forEach(effect -> appendEffect("div", effect.service() + ": ", effect));
        html.append(row.effects().stream().anyMatch(Effect::isChange) ? "</td>" : "none</td>");
      }
      if (table.hasFencing()) {
        append("td", "", String.join(", ", row.fenced()));
      }
      if (table.hasHarm()) {
        append("td", "", String.join(", ", row.harmed()));
      }
      html.append("</tr>\n");
    }
    html.append("</tbody>\n</table></div>\n");
  }

  private void appendEffect(String tag, String prefix, Effect effect) {
    html.append("<%s class=\"%s\">".formatted(tag, effect.kind().label()))
        .append(escape(prefix + effect.description()));
    if (effect.reason() != null) {
      append("small", "", effect.reason());
    }
    if (effect.risk() != null) {
      append("small", "", "Risk: " + effect.risk());
    }
    html.append("</").append(tag).append(">");
  }

  private void appendList(String title, List<String> items) {
    if (!items.isEmpty()) {
      append("h2", "", title);
      html.append("<ul>\n");
      items.forEach(item -> append("li", "", item));
      html.append("</ul>\n");
    }
  }

  private void append(String tag, String classes, String text) {
    html.append(
        "<%s%s>%s</%s>\n"
            .formatted(
                tag, classes.isEmpty() ? "" : " class=\"" + classes + "\"", escape(text), tag));
  }

  private static String escape(String text) {
    return PrintableText.of(text)
        .replace("&", "&amp;")
        .replace("<", "&lt;")
        .replace(">", "&gt;")
        .replace("\"", "&quot;");
  }
}
