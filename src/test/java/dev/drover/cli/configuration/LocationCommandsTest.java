package dev.drover.cli.configuration;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.change.ConfigurationStore.ConfigurationText;
import dev.drover.format.cib.CibWriter;
import dev.drover.model.status.ClusterState;
import java.io.StringWriter;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Moves, bans and clears resources in a cluster file and in a CIB. */
class LocationCommandsTest extends FileCommandTestBase {
  private void create(boolean isCib) throws Exception {
    writeFile("cluster: shop\nnodes: [n1, n2, n3]\n");
    assertEquals(0, run("resource create db ocf:test:db promotable --force"), out::toString);
    if (isCib) {
      StringWriter cib = new StringWriter();
      CibWriter.write(read(), cib);
      file = Files.writeString(folder.resolve("cib.xml"), cib.toString());
    }
  }

  private ClusterState read() throws Exception {
    return new ConfigurationText(file.toString(), Files.readString(file)).readState();
  }

  private void assertConstraints(String command, String... expected) throws Exception {
    assertEquals(0, run("resource " + command), out::toString);
    assertEquals(
        List.of(expected),
        read().configuration().locations().stream()
            .map(each -> "%s %s %s %s".formatted(each.id(), each.node(), each.role(), each.score()))
            .toList());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void moveReplacesTheFormerMoveAndTheBanOfItsNode(boolean isCib) throws Exception {
    create(isCib);
    String ban = "cli-ban-db-clone-on-n1 n1 Promoted -INFINITY";
    assertConstraints("ban db-clone n1 --master", ban);
    assertConstraints(
        "move db-clone n2 --promoted", ban, "cli-prefer-db-clone n2 Promoted INFINITY");
    assertConstraints("move db-clone n1 --promoted", "cli-prefer-db-clone n1 Promoted INFINITY");
    assertConstraints("clear db-clone");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void clearIsLimitedToItsNodeAndRole(boolean isCib) throws Exception {
    create(isCib);
    String ban = "cli-ban-db-clone-on-n3 n3 null -INFINITY";
    String move = "cli-prefer-db-clone null Promoted null";
    assertConstraints("ban db-clone n3", ban);
    assertConstraints("move db-clone n2 --promoted --for 1h", ban, move);
    assertConstraints("clear db-clone n1", ban, move);
    assertConstraints("clear db-clone n2", ban);
    assertConstraints("move db-clone n2 --promoted --for 1h", ban, move);
    assertConstraints("clear db-clone --promoted", ban);
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void clearRemovesAMoveThatWasExportedFromACluster(boolean isCib) throws Exception {
    create(isCib);
    assertEquals(0, run("constraint location add amended-db-clone-on-n2 db-clone n2 INFINITY"));

    assertConstraints("clear db-clone");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "move db n1 --promoted|did you mean `db-clone`?",
        "ban db-clone --promoted|`db-clone` is promoted on no node",
        "clear db-clone n4|`n4` is not a node"
      })
  void invalidRequestChangesNothing(String example) throws Exception {
    create(false);
    String before = Files.readString(file);
    List<String> parts = List.of(example.split("\\|"));
    assertEquals(65, run("resource " + parts.get(0)));
    assertTrue(out.toString().contains(parts.get(1)), out::toString);
    assertEquals(before, Files.readString(file));
  }
}
