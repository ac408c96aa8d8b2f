package dev.drover.daemon.core;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.drover.change.ConfigurationTextReader.CachedConfigurationReader;
import dev.drover.format.InputException;
import dev.drover.format.yaml.ClusterFileReader;
import dev.drover.model.config.Configuration;
import dev.drover.state.ClusterStateMachine;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class CachedConfigurationReaderTest {
  private static final String TEXT = "cluster: one\nnodes: [a]\n";

  private final List<String> readNames = new ArrayList<>();
  private final ClusterStateMachine.ConfigurationReader reader =
      new CachedConfigurationReader((name, text) -> {
        readNames.add(name);
        try {
          return ClusterFileReader.read(text, name).configuration();
        } catch (InputException invalid) {
          throw new IllegalArgumentException(invalid);
        }
      });

  @Test
  void latestTextIsNotReadAgain() {
    Configuration first = reader.read("a.yaml", TEXT);
    assertSame(first, reader.read("a.yaml", TEXT));
    assertEquals(List.of("a.yaml"), readNames);
  }

  @Test
  void otherNameOrTextIsRead() {
    reader.read("a.yaml", TEXT);
    reader.read("b.yaml", TEXT);
    reader.read("b.yaml", TEXT + "# more\n");
    assertEquals(List.of("a.yaml", "b.yaml", "b.yaml"), readNames);
  }

  @Test
  void invalidTextIsRejectedEachTime() {
    reader.read("a.yaml", TEXT);
    assertThrows(IllegalArgumentException.class, () -> reader.read("a.yaml", "nodes"));
    assertThrows(IllegalArgumentException.class, () -> reader.read("a.yaml", "nodes"));
    assertEquals(3, readNames.size());
  }
}
