package dev.drover.scheduler.facts;

import dev.drover.model.fact.FencingDeviceDigests;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.NodeState;
import dev.drover.model.status.OperationRecord;
import dev.drover.model.status.ResourceHistory;
import dev.drover.scheduler.digest.ParameterDigests;
import dev.drover.scheduler.digest.UnfencingDigests;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Replaces the parameter digests of a state whose secrets were masked. The original digests would
 * make resources restart, and would let a reader test guesses of a password.
 */
public final class MaskedDigests {
  /** Stands for the digest of parameters that are no longer configured. It matches none. */
  private static final String OUTDATED = "0".repeat(32);

  private static final Pattern DIGEST = Pattern.compile("[0-9a-f]{32}");

  private final DecisionInput original;
  private final DecisionInput masked;
  private final AgentParameterResolver originalParameters;
  private final AgentParameterResolver maskedParameters;

  private MaskedDigests(DecisionInput original, DecisionInput masked) {
    this.original = original;
    this.masked = masked;
    this.originalParameters = original.parameters();
    this.maskedParameters = masked.parameters();
  }

  /** Returns the masked state with digests that match exactly where the original ones match. */
  public static ClusterState replace(ClusterState original, ClusterState masked, Instant now) {
    MaskedDigests digests = new MaskedDigests(read(original, now), read(masked, now));
    return masked.mapNodes(digests::replace);
  }

  private static DecisionInput read(ClusterState state, Instant now) {
    DecisionInput input = new DecisionInput(state, now, new OptionDefaults(Map.of(), Set.of()));
    input.readConfiguredOperations();
    return input;
  }

  private NodeState replace(NodeState node) {
    Map<String, String> attributes = new LinkedHashMap<>(node.attributes());
    attributes.replaceAll((name, value) ->
        UnfencingDigests.isAttribute(name) ? replaceUnfencingDigests(node, value) : value);
    return node.publicCopyWith(
        attributes,
        node.history().stream()
            .map(history -> history.mapOperations(record -> replace(node, history, record)))
            .toList());
  }

  private OperationRecord replace(NodeState node, ResourceHistory history, OperationRecord record) {
    String resource = history.primitive();
    Map<String, String> before =
        currentDigests(original, originalParameters, node, resource, record);
    Map<String, String> after = currentDigests(masked, maskedParameters, node, resource, record);
    Map<String, String> attributes = new LinkedHashMap<>(record.attributes());
    attributes.replaceAll((name, value) -> {
      if (!name.endsWith("-digest")) {
        return value;
      }
      return value.equals(before.get(name)) ? after.getOrDefault(name, OUTDATED) : OUTDATED;
    });
    return record.withAttributes(attributes);
  }

  private static Map<String, String> currentDigests(
      DecisionInput input,
      AgentParameterResolver parameters,
      NodeState node,
      String resource,
      OperationRecord record) {
    PrimitiveDefinition primitive = input.definitions().primitives().get(resource);
    NodeTable.NodeEntry entry = input.nodes().entryOf(node);
    return primitive == null || entry == null
        ? Map.of()
        : ParameterDigests.currentDigests(
            record, parameters.digestInput(primitive, record, entry.id()));
  }

  private String replaceUnfencingDigests(NodeState node, String list) {
    Map<String, String> entries = new HashMap<>();
    NodeTable.NodeEntry originalNode = original.nodes().entryOf(node);
    NodeTable.NodeEntry maskedNode = masked.nodes().entryOf(node);
    for (PrimitiveDefinition device : original.definitions().primitives().values()) {
      PrimitiveDefinition maskedDevice = masked.definitions().primitives().get(device.name());
      if (device.agent().isFenceDevice()
          && maskedDevice != null
          && originalNode != null
          && maskedNode != null) {
        FencingDeviceDigests before = originalParameters.fencingDeviceDigests(device, originalNode);
        FencingDeviceDigests after =
            maskedParameters.fencingDeviceDigests(maskedDevice, maskedNode);
        entries.put(before.publicDigest(), after.publicDigest());
        entries.put(before.allDigest(), after.allDigest());
      }
    }
    return Stream.of(list.split(",", -1))
        .map(entry -> entries.getOrDefault(entry, DIGEST.matcher(entry).replaceAll(OUTDATED)))
        .collect(Collectors.joining(","));
  }
}
