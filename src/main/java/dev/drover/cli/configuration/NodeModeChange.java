package dev.drover.cli.configuration;

import dev.drover.cli.common.CommandSender;
import dev.drover.cli.common.FailedCommandException;
import dev.drover.cli.configuration.ConfigurationChange.Mode;
import dev.drover.cli.configuration.ConfigurationChange.Result;
import dev.drover.cli.configuration.ConfigurationStore.ConfigurationText;
import dev.drover.cli.configuration.edit.ClusterDocument;
import dev.drover.cli.configuration.edit.ConfigurationEdit;
import dev.drover.cli.configuration.edit.NodeChanges;
import dev.drover.controller.protocol.ClusterMessage.CommandResponse;
import dev.drover.controller.protocol.NameCheck;
import dev.drover.controller.protocol.OperatorRequest.OverrideConfiguration;
import dev.drover.controller.state.ConfigurationOverride;
import dev.drover.format.InputException;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.NodeConfig;
import dev.drover.model.config.SettingSet;
import dev.drover.model.fact.ValueParser;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Turns a mode of nodes on or off: by attributes in a file, by overrides in a running cluster.
 *
 * @param nodes empty for all nodes
 */
record NodeModeChange(NodeMode nodeMode, boolean isOn, List<String> nodes)
    implements ConfigurationEdit {
  @Override
  public void apply(ClusterDocument document) throws InputException {
    NodeChanges changes = new NodeChanges(document);
    for (String node : nodes.isEmpty() ? changes.names() : nodes) {
      changes.changeAttributes(node, Map.of(nodeMode.attribute(), isOn ? "on" : ""));
    }
  }

  /** Changes a running cluster. A mode that the configuration itself turns on is removed there. */
  Result send(ClusterStore store, Mode mode) throws IOException, InputException {
    ConfigurationText present = store.read();
    Configuration configuration = present.readState().configuration();
    List<String> selected =
        nodes.isEmpty() ? configuration.nodes().stream().map(NodeConfig::name).toList() : nodes;
    for (String node : selected) {
      try {
        NameCheck.checkNode(configuration, node);
      } catch (IllegalArgumentException unknown) {
        throw new FailedCommandException(
            CommandResponse.invalid(String.valueOf(unknown.getMessage())));
      }
    }
    if (!isOn
        && configuration.nodes().stream()
            .anyMatch(
                node ->
                    selected.contains(node.name())
                        && ValueParser.isTrue(
                            SettingSet.combine(node.attributes())
                                .getOrDefault(nodeMode.attribute(), "false")))) {
      return new ConfigurationChange(store, mode).run(this);
    }
    List<ConfigurationOverride> changes =
        selected.stream()
            .distinct()
            .map(node -> nodeMode.toOverride(node, isOn))
            .filter(
                change ->
                    isOn
                        ? !store.overrides().contains(change)
                        : store.overrides().stream().anyMatch(change::hasSameSubject))
            .toList();
    if (changes.isEmpty()) {
      mode.confirmUnchanged(store);
      return new Result(0, false, ConfigurationChange.UNCHANGED, "", List.of(), Set.of(), present);
    }
    String effect =
        mode.isSimulation() || mode.isSafe()
            ? DisturbanceCheck.requireAcceptable(
                store.previewOverrides(present, changes), mode, Set.of())
            : "";
    List<String> messages = new ArrayList<>();
    for (ConfigurationOverride change :
        mode.isSimulation() ? List.<ConfigurationOverride>of() : changes) {
      messages.add(CommandSender.describeChange(store.request(new OverrideConfiguration(change))));
    }
    return new Result(
        0,
        !mode.isSimulation(),
        mode.isSimulation() ? ConfigurationChange.SIMULATED : String.join("\n", messages),
        effect,
        List.of(),
        Set.of(),
        present);
  }
}
