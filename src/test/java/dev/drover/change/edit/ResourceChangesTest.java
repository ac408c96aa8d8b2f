package dev.drover.change.edit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.format.InputException;
import dev.drover.format.yaml.ClusterFileReader;
import dev.drover.format.yaml.YamlEditor;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.ResourceConfig;
import java.util.List;
import java.util.Random;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class ResourceChangesTest {
  private static final String CLUSTER =
      """
      nodes: [n1, n2]
      resources:
        # About a.
        - {primitive: a, agent: "systemd:a"}
        - primitive: b
          agent: systemd:b

        - group: g
          members:
            - primitive: c
              agent: systemd:c
            - {primitive: d, agent: "systemd:d"}
        - clone: h
          of: {primitive: e, agent: "systemd:e"}
      constraints:
        - {colocate: a, with: g, score: 5}
        - {order: [h, a]}
      tags: {all: [a, g, h]}
      """;

  private final Random random = new Random(7);

  private String anyOf(String... names) {
    return names[random.nextInt(names.length)];
  }

  private List<String> someResources() {
    return IntStream.rangeClosed(0, random.nextInt(3))
        .mapToObj(i -> anyOf("a", "b", "c", "d", "e"))
        .toList();
  }

  private void changeAnything(ClusterDocument document) throws InputException {
    ResourceChanges changes = new ResourceChanges(document);
    switch (random.nextInt(7)) {
      case 0, 1 ->
          changes.addToGroup(anyOf("g", "i"), changes.primitives(someResources()), null, false);
      case 2 ->
          changes.addToGroup(
              "g", changes.primitives(someResources()), anyOf("a", "c"), random.nextBoolean());
      case 3 ->
          changes.removeFromGroup(
              anyOf("g", "i"), random.nextBoolean() ? List.of() : someResources());
      case 4 ->
          new CloneChanges(document)
              .create(anyOf("a", "b", "c", "g", "i"), List.of(), CloneChanges.Style.CLONE);
      case 5 -> new CloneChanges(document).remove(anyOf("a", "b", "e", "g", "h", "i"));
      default -> new ResourceModeChanges(document).disable(someResources());
    }
  }

  private static Stream<String> primitives(ResourceConfig resource) {
    return resource.members().isEmpty()
        ? Stream.of(resource.id())
        : resource.members().stream().flatMap(ResourceChangesTest::primitives);
  }

  @Test
  void noSequenceOfChangesLosesAResource() throws InputException {
    String text = CLUSTER;
    int successes = 0;
    for (int i = 0; i < 1500; i++) {
      String before = i % 50 == 0 ? CLUSTER : text;
      try {
        text =
            YamlEditor.edit(
                before,
                "cluster.yaml",
                root -> {
                  ClusterDocument document = new ClusterDocument("cluster.yaml", root);
                  changeAnything(document);
                  return document.root();
                });
        successes++;
      } catch (InputException impossible) {
        assertTrue(!impossible.getMessage().contains("cannot edit"), () -> before + impossible);
        text = before;
      }
      String after = text;
      Configuration configuration =
          ClusterFileReader.readStored(after, "after", mistake -> {}).configuration();
      assertEquals(
          "[a, b, c, d, e]",
          new TreeSet<>(
                  configuration.resources().stream()
                      .flatMap(ResourceChangesTest::primitives)
                      .toList())
              .toString(),
          () -> before + "\n->\n" + after);
    }
    assertTrue(successes > 500, "only " + successes + " changes were possible");
  }
}
