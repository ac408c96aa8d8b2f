package dev.drover.change;

import dev.drover.change.ConfigurationChange.Mode;
import dev.drover.change.ConfigurationChange.Result;
import dev.drover.change.ConfigurationChange.Target;
import dev.drover.change.ConfigurationStore.ConfigurationText;
import dev.drover.change.edit.ClusterDocument;
import dev.drover.change.edit.ConfigurationEdit;
import dev.drover.change.edit.NodeChanges;
import dev.drover.format.InputException;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.NodeConfig;
import dev.drover.model.config.SettingSet;
import dev.drover.model.fact.ValueParser;
import dev.drover.model.plan.DefeatedRequest;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.protocol.NameCheck;
import dev.drover.protocol.OperatorRequest.OverrideConfiguration;
import dev.drover.protocol.OperatorRequest.PreviewConfiguration;
import dev.drover.state.ConfigurationOverride;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Turns a mode of nodes on or off: by attributes in a file, by overrides in a running cluster.
 *
 * @param nodes empty for all nodes
 */
public record NodeModeChange(NodeMode nodeMode, boolean isOn, List<String> nodes)
    implements ConfigurationEdit {
  @Override
  public void apply(ClusterDocument document) throws InputException {
    NodeChanges changes = new NodeChanges(document);
    List<String> selected = nodes.isEmpty() ? changes.names() : nodes;
    for (String node : selected) {
      changes.changeAttributes(node, Map.of(nodeMode.attribute(), isOn ? "on" : ""));
    }
  }

  /** Changes a running cluster. A mode that the configuration itself turns on is removed there. */
  public Result send(ClusterStore store, Mode mode) throws IOException, InputException {
    return send(store, mode, CommandGuard.NONE);
  }

  /** Does the same, unless a guard rejects a change that could stop a service. */
  public Result send(ClusterStore store, Mode mode, CommandGuard guard)
      throws IOException, InputException {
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
            .anyMatch(node ->
                selected.contains(node.name())
                    && ValueParser.isTrue(
                        SettingSet.combine(node.attributes())
                            .getOrDefault(nodeMode.attribute(), "false")))) {
      return new ConfigurationChange(store, mode).run(this);
    }
    List<ConfigurationOverride> changes = findMissing(store, selected);
    ConfigurationChange change = new ConfigurationChange(store, mode);
    Target target = new Target(present, Set.of(), List.of());
    if (nodeMode == NodeMode.STANDBY && isOn && !changes.isEmpty()) {
      Optional<CommandResponse> rejection =
          guard.check(new OverrideConfiguration(changes.get(0), selected));
      if (rejection.isPresent()) {
        return change.rejected(target, rejection.get());
      }
    }
    return changes.isEmpty()
        ? change.unchanged(target)
        : change.carryOut(
            target,
            () -> store.request(new PreviewConfiguration(store.toFile(present), changes, false)),
            () -> commit(store, changes));
  }

  /** Returns whether a request is one that this change makes. */
  public boolean makes(DefeatedRequest request) {
    return nodeMode == NodeMode.STANDBY
        && isOn
        && request.kind() == DefeatedRequest.Kind.STANDBY
        && (nodes.isEmpty() || nodes.contains(request.node()));
  }

  private List<ConfigurationOverride> findMissing(ClusterStore store, List<String> selected) {
    List<ConfigurationOverride> present = store.overrides();
    return selected.stream()
        .distinct()
        .map(node -> nodeMode.toOverride(node, isOn))
        .filter(each ->
            isOn ? !present.contains(each) : present.stream().anyMatch(each::hasSameSubject))
        .toList();
  }

  /** Changes all nodes at once. */
  private static CommandResponse commit(ClusterStore store, List<ConfigurationOverride> changes)
      throws IOException {
    List<String> others = changes.stream().skip(1).map(ConfigurationOverride::target).toList();
    return store.commit(new OverrideConfiguration(changes.get(0), others));
  }
}
