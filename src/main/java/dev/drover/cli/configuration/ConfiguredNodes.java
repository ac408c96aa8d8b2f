package dev.drover.cli.configuration;

import dev.drover.change.ClusterStore;
import dev.drover.change.ConfigurationChange;
import dev.drover.change.edit.ConfigurationEdit;
import dev.drover.change.edit.NodeChanges;
import dev.drover.client.CommandClient;
import dev.drover.format.InputException;
import dev.drover.state.ListedNodes;
import java.io.IOException;
import java.util.Optional;

/**
 * Makes the configuration of a running cluster name the nodes that it has. The cluster does not
 * need that, but constraints and commands can only refer to such nodes.
 */
public final class ConfiguredNodes {

  private final CommandClient client;

  public ConfiguredNodes(CommandClient client) {
    this.client = client;
  }

  /** Adds a node unless a resource defines it, and returns why that has failed. */
  public Optional<String> add(String node) throws IOException {
    return edit(
        node,
        document -> {
          if (!ListedNodes.remoteNodes(document.stored()).contains(node)) {
            new NodeChanges(document).add(node);
          }
        });
  }

  /** Removes a node, and returns why that has failed. */
  public Optional<String> remove(String node) throws IOException {
    return edit(node, document -> new NodeChanges(document).remove(node));
  }

  private Optional<String> edit(String node, ConfigurationEdit edit) throws IOException {
    try (ClusterStore store = client.openStore(true)) {
      if (store.isEmpty()) {
        return Optional.empty();
      }
      ConfigurationChange.Result result =
          new ConfigurationChange(store, ConfigurationChange.Mode.PLAIN).run(edit);
      return result.exitCode() == 0 ? Optional.empty() : Optional.of(result.message());
    } catch (InputException invalid) {
      // The reader would call the name of a removed node misspelled.
      return Optional.of(
          invalid.problems().stream().allMatch(problem -> node.contentEquals(problem.found()))
              ? "constraints or fencing levels refer to it"
              : String.valueOf(invalid.getMessage()));
    }
  }
}
