package dev.drover.cli.configuration;

import dev.drover.change.edit.ClusterDocument;
import dev.drover.cli.common.UsageException;
import dev.drover.format.InputException;
import dev.drover.model.config.NodeConfig;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a command about failures and operations is about.
 *
 * @param resource the name of a resource; null for all
 * @param node the name of a node; null for all
 */
record HistorySelection(@Nullable String resource, @Nullable String node) {
  private static final String NODE = "node=";

  /**
   * Reads the words {@code [RESOURCE] [node=NODE]}.
   *
   * @param nodeOption the node of an option; null if it is not given
   * @throws UsageException if there are other words
   */
  static HistorySelection read(
      @Nullable String first, @Nullable List<String> others, @Nullable String nodeOption) {
    String resource = null;
    String node = nodeOption;
    for (String word :
        Stream.concat(Stream.ofNullable(first), Stream.ofNullable(others).flatMap(List::stream))
            .toList()) {
      if (word.startsWith(NODE) && node == null) {
        node = word.substring(NODE.length());
      } else if (!word.contains("=") && resource == null) {
        resource = word;
      } else {
        throw new UsageException(
            "found `"
                + word
                + "`, expected one resource and `node=NODE`"
                + (word.matches("(operation|interval)=.*")
                    ? "\nhint: omit it, because this command covers all operations"
                    : ""));
      }
    }
    return new HistorySelection(resource, node);
  }

  /**
   * Checks the selected node.
   *
   * @throws InputException if it does not exist
   */
  void checkNode(ClusterDocument document) throws InputException {
    List<String> nodes = document.configuration().nodes().stream().map(NodeConfig::name).toList();
    if (node != null && !nodes.contains(node)) {
      throw document.unknownName(node, "the name of a node", nodes);
    }
  }

  /** Returns the end of a sentence about the selected nodes. */
  String onNode() {
    return node == null ? "" : " on " + node;
  }
}
