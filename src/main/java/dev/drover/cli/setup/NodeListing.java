package dev.drover.cli.setup;

import dev.drover.format.report.JsonObjectWriter;
import dev.drover.transport.peer.NodeList;
import java.io.IOException;
import java.util.List;
import java.util.Objects;

/** Formats the nodes of a cluster for {@code drover cluster node list}. */
final class NodeListing {
  private NodeListing() {}

  static String toText(NodeList nodes, String progress) {
    StringBuilder text = new StringBuilder();
    for (var member : nodes.members()) {
      String addresses = String.join(", ", addresses(nodes, member.name()));
      text.append("%s: %s at %s\n".formatted(member.name(), member.role().text(), addresses));
    }
    nodes.workerNodes().forEach(worker -> text.append(worker).append(": worker node\n"));
    return text.append(progress).toString().stripTrailing();
  }

  static String toJson(NodeList nodes) {
    return JsonObjectWriter.toDocument(
        1, json -> json.writeList("nodes", nodes.names(), name -> write(json, nodes, name)));
  }

  private static void write(JsonObjectWriter json, NodeList nodes, String name) throws IOException {
    json.writeText("name", name);
    json.writeText("role", Objects.requireNonNull(nodes.roleOf(name)).text());
    json.writeTextList("addresses", addresses(nodes, name));
    if (nodes.isChanging(name)) {
      json.writeText("change", nodes.isIn(NodeList.Phase.LEAVING, name) ? "leaving" : "joining");
    }
  }

  private static List<String> addresses(NodeList nodes, String name) {
    var addresses = nodes.member(name).stream().flatMap(member -> member.addresses().stream());
    return addresses.map(Object::toString).toList();
  }
}
