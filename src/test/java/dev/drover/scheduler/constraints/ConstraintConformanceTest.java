package dev.drover.scheduler.constraints;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.format.cib.ConformanceCases;
import dev.drover.format.cib.TestCibFiles;
import dev.drover.levels.TestLevel;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.NodeConfig;
import dev.drover.model.status.ClusterState;
import dev.drover.model.status.NodeState;
import dev.drover.scheduler.constraints.LocationFacts.LocationRuleContext;
import dev.drover.scheduler.facts.NodeTable.NodeAttributeResolver;
import java.io.IOException;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;

/** Expands all constraints of Pacemaker's scheduler cases. */
@Tag(TestLevel.SWEEPS)
class ConstraintConformanceTest {
  @TestFactory
  Stream<DynamicTest> expandsEveryCase() throws IOException {
    return ConformanceCases.inputs().stream()
        .map(file ->
            DynamicTest.dynamicTest(
                file.getFileName().toString(), () -> expand(TestCibFiles.read(file))));
  }

  private static void expand(ClusterState state) {
    Configuration configuration = state.configuration();
    LocationRuleContext input = createLocationInput(state);
    boolean anyNode = input.attributesByNode().size() > 0;
    ConstraintNameResolver nameResolver = new ConstraintNameResolver(configuration);
    LocationFacts locations = LocationFacts.of(configuration, nameResolver, Instant.EPOCH, input);
    assertTrue(anyNode || locations.preferences().isEmpty());
    boolean anyColocation =
        configuration.colocations().stream().anyMatch(c -> c.score().value() != 0);
    assertTrue(anyColocation || ColocationFacts.of(configuration, nameResolver).isEmpty());
    assertEquals(
        configuration.orders().isEmpty(), OrderFacts.of(configuration, nameResolver).isEmpty());
    assertEquals(
        configuration.tickets().isEmpty(), TicketFacts.of(configuration, nameResolver).isEmpty());
  }

  private static LocationRuleContext createLocationInput(ClusterState state) {
    NodeAttributeResolver attributes =
        new NodeAttributeResolver(Instant.EPOCH, null, state.status().leader());
    Map<String, Map<String, String>> nodes = new LinkedHashMap<>();
    Map<String, String> ids = new LinkedHashMap<>();
    for (NodeConfig node : state.configuration().nodes()) {
      NodeState reported =
          state.status().nodes().stream()
              .filter(s -> s.id().equals(node.id()))
              .findFirst()
              .orElse(null);
      nodes.put(node.id(), attributes.resolve(node.id(), node.name(), node.kind(), node, reported));
      ids.put(node.name(), node.id());
    }
    return new LocationRuleContext(nodes, ids, new NoValues());
  }

  private static final class NoValues implements LocationRuleContext.ResourceValues {
    @Override
    public Map<String, String> meta(String resource) {
      return Map.of();
    }

    @Override
    public Map<String, String> parameters(String resource, String nodeId) {
      return Map.of();
    }
  }
}
