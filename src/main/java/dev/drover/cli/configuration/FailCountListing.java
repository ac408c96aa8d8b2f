package dev.drover.cli.configuration;

import dev.drover.change.edit.ClusterDocument;
import dev.drover.change.edit.ResourceTree;
import dev.drover.format.InputException;
import dev.drover.format.report.ClusterStatusData.FailCountEntry;
import dev.drover.format.report.ClusterStatusJson;
import dev.drover.format.yaml.YamlNode;
import dev.drover.format.yaml.YamlNodes;
import dev.drover.model.Score;
import dev.drover.model.status.InstanceName;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Selects fail counts of resources, and writes them in the layout of {@code pcs}. */
final class FailCountListing {

  private final HistorySelection selection;
  private final List<FailCountEntry> entries;

  /**
   * Selects fail counts.
   *
   * @param entries the fail counts of all resources
   * @throws InputException if the selected resource or node does not exist
   */
  FailCountListing(
      HistorySelection selection, ClusterDocument document, List<FailCountEntry> entries)
      throws InputException {
    this.selection = selection;
    String node = selection.node();
    selection.checkNode(document);
    String resource = selection.resource();
    List<String> names =
        resource == null ? List.of() : ResourceTree.names(List.of(document.resource(resource)));
    this.entries =
        entries.stream()
            .filter(each -> resource == null || names.contains(baseName(each)))
            .filter(each -> node == null || node.equals(each.node()))
            .toList();
  }

  private static String baseName(FailCountEntry entry) {
    return InstanceName.primitiveOf(entry.resource());
  }

  /** Reads the fail counts in the status of a running cluster. */
  static List<FailCountEntry> read(YamlNode.Mapping status) {
    List<FailCountEntry> entries = new ArrayList<>();
    for (YamlNode.Mapping failure : YamlNodes.mapItems(YamlNodes.get(status, "failures"))) {
      String last = YamlNodes.getText(failure, "last");
      entries.add(
          new FailCountEntry(
              text(failure, "node"),
              text(failure, "resource"),
              Score.parse(text(failure, "count"), Score.ZERO),
              last == null ? null : Instant.parse(last)));
    }
    return entries;
  }

  private static String text(YamlNode.Mapping map, String key) {
    return Objects.requireNonNullElse(YamlNodes.getText(map, key), "");
  }

  String text() {
    if (entries.isEmpty()) {
      String resource = selection.resource() == null ? "" : " for " + selection.resource();
      return "No failcounts%s%s%n".formatted(resource, selection.onNode());
    }
    Map<String, StringBuilder> lines = new LinkedHashMap<>();
    for (FailCountEntry entry : entries) {
      lines
          .computeIfAbsent(entry.resource(), resource -> new StringBuilder())
          .append("  %s: %s%n".formatted(entry.node(), entry.count()));
    }
    StringBuilder text = new StringBuilder();
    lines.forEach((resource, counts) ->
        text.append("Failcounts for resource '%s'%n".formatted(resource)).append(counts));
    return text.toString();
  }

  String json() {
    return ClusterStatusJson.ofFailCounts(entries);
  }
}
