package dev.drover.cli.configuration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the commands of {@code pcs} that print a configuration, or save and push it as a CIB. */
class PcsListingsTest extends FileCommandTestBase {
  private static final String CLUSTER =
      """
      # The shop.
      options: {batch-limit: 9, no-quorum-policy: stop}
      nodes:
        n1: {attributes: {rack: r1, room: cellar}}
        n2:
      resources:
        - primitive: web # the front end
          agent: systemd:web
          operations: {monitor: 10s}
          utilization: {cpu: 2}
        - {primitive: db, agent: "systemd:db"}
      constraints:
        - {locate: db, on: n1, score: 5}
        - {order: [db, web]}
      """;

  @BeforeEach
  void writeFile() throws IOException {
    writeFile(CLUSTER);
  }

  @ParameterizedTest
  @CsvSource({
    "resource config web, monitor: 10s, db",
    "resource show web, agent: systemd:web, db",
    "resource status db, systemd:db, web",
    "resource utilization, cpu: 2, db",
    "resource defaults config --full, Resource Defaults, web",
    "constraint --full, (id:db-on-n1), rack",
    "constraint order, db-then-web, Location",
    "constraint location config --all, db-on-n1, Ordering",
    "constraint ref web, db-then-web, db-on-n1",
    "property show batch-limit, batch-limit: 9, quorum",
    "property config stonith-enabled, stonith-enabled: true (default), batch",
    "node attribute --name rack, rack: r1, cellar"
  })
  void listingShowsOnlyWhatIsAskedFor(String command, String shown, String hidden) {
    assertEquals(0, run(command), out::toString);
    assertThat(out.toString()).contains(shown).doesNotContain(hidden);
  }

  @Test
  void pushKeepsCommentsAndTheChangesOfOthers() throws IOException {
    Path original = folder.resolve("old.xml");
    Path changed = saveAndEdit("resource meta web priority=3", original);
    assertEquals(0, run("property set batch-limit=7"), out::toString);

    String push = "cluster cib-push " + changed + " diff-against=" + original;
    assertEquals(0, run(push), out::toString);
    assertEquals(
        CLUSTER
            .replace("limit: 9", "limit: 7")
            .replace("    utilization", "    options: {priority: 3}\n    utilization")
            .lines()
            .sorted()
            .toList(),
        Files.readString(file).lines().sorted().toList());
    assertEquals(0, run(push), out::toString);
    assertThat(out.toString()).endsWith("nothing to change\n");
  }

  @Test
  void conflictingPushNeedsToReplaceEverything() throws IOException {
    Path original = folder.resolve("old.xml");
    Path changed = saveAndEdit("property set batch-limit=3", original);
    assertEquals(0, run("property set batch-limit=7"), out::toString);

    assertEquals(65, run("cluster cib-push " + changed + " diff-against=" + original));
    assertEquals(64, run("cluster cib-push " + changed + " scope=resources"));
    assertThat(Files.readString(file)).contains("batch-limit: 7");
    assertEquals(0, run("cluster cib-push " + changed + " --config"), out::toString);
    assertEquals(CLUSTER.replace("limit: 9", "limit: 3"), Files.readString(file));
  }

  /** Saves the configuration as a CIB, and returns a copy that a command has changed. */
  private Path saveAndEdit(String command, Path original) throws IOException {
    assertEquals(0, run("cluster cib " + original), out::toString);
    Path cluster = file;
    Path copy = Files.copy(original, folder.resolve("new.xml"));
    file = copy;
    assertEquals(0, run(command), out::toString);
    file = cluster;
    return copy;
  }
}
