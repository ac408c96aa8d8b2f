package dev.drover.cli.starter;

import dev.drover.cli.common.UsageException;
import dev.drover.model.config.Configuration;
import java.util.List;
import java.util.TreeSet;
import picocli.CommandLine.Option;

/** Reads where the service of a starter may run, and which other services it depends on. */
final class PlacementOptions {
  private static final String ON = "--on";
  private static final String NEEDS = "--needs";
  private static final String WITH = "--with";

  @Option(
      names = ON,
      paramLabel = "NODE",
      split = ",",
      description = "The only nodes that may run the service (default: all members).")
  private List<String> chosenNodes = List.of();

  @Option(
      names = NEEDS,
      paramLabel = "SERVICE",
      split = ",",
      description =
          "With --add: start after this service of the file, and stop before it, on any node. For a database, that means its primary and its address.")
  private List<String> needed = List.of();

  @Option(
      names = WITH,
      paramLabel = "SERVICE",
      split = ",",
      description =
          "With --add: run only on the node of this service of the file. For a database, that is the node of its primary.")
  private List<String> hosts = List.of();

  /** Returns the nodes that may run the service, sorted. */
  List<String> selectNodes(Destination destination) {
    for (String node : chosenNodes) {
      if (!destination.nodes().contains(node)) {
        throw UsageException.unknownWord(
            node, "a node of the cluster after `" + ON + "`", destination.nodes());
      }
    }
    // Of equal nodes, a service begins on the one whose name comes first, character by character.
    List<String> nodes =
        List.copyOf(new TreeSet<>(chosenNodes.isEmpty() ? destination.members() : chosenNodes));
    if (nodes.size() < 2) {
      throw new UsageException(
          "found %s for the service, expected at least two, so that it can fail over"
              .formatted(nodes.isEmpty() ? "no node" : "only the node `" + nodes.get(0) + "`"));
    }
    return nodes;
  }

  /** Gives the templates the nodes of the service, and the constraints for all these options. */
  void addTo(Starter starter, Destination destination, List<String> nodes) {
    TemplateValues values = starter.values();
    values
        .putList("own-nodes", nodes)
        .put("first", nodes.get(0))
        .put("second", nodes.get(1))
        .putList("others", nodes.subList(1, nodes.size()));
    List<String> excluded =
        destination.nodes().stream().filter(node -> !nodes.contains(node)).sorted().toList();
    if (!excluded.isEmpty()) {
      values.putList("excluded", excluded).put("instances", String.valueOf(nodes.size()));
    }
    for (String resource : starter.layout().limited()) {
      // The agent of a database or of DRBD cannot probe without its software.
      String bans = resource.equals(starter.layout().promotable()) ? "unprobed-bans" : "bans";
      excluded.forEach(node -> values.addRow(bans).put("resource", resource).put("node", node));
    }
    Relations relations = new Relations(starter);
    Configuration existing = destination.existing();
    hosts.forEach(name -> relations.runWith(ExistingService.find(existing, WITH, name)));
    needed.forEach(name -> relations.startAfter(ExistingService.find(existing, NEEDS, name)));
  }

  /** Rejects the options that name other services. */
  void requireNoRelations() {
    if (!needed.isEmpty() || !hosts.isEmpty()) {
      throw new UsageException(
          "found `%s` without `--add`, expected the cluster file that has the other service"
              .formatted(needed.isEmpty() ? WITH : NEEDS));
    }
  }
}
