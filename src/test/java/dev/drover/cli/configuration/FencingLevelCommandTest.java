package dev.drover.cli.configuration;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Changes the fencing levels of a cluster file. */
class FencingLevelCommandTest extends FileCommandTestBase {
  private static final String DEVICES =
      """
      nodes: [n1, n2]
      resources:
        - {primitive: ipmi, agent: "stonith:fence_ipmilan"}
        - {primitive: pdu, agent: "stonith:fence_apc"}
      """;

  @BeforeEach
  void writeFile() throws IOException {
    writeFile(DEVICES);
  }

  private void assertLevels(String expected) throws IOException {
    assertEquals(DEVICES + expected, Files.readString(file), out::toString);
  }

  @Test
  void levelsAreAddedAndDeleted() throws IOException {
    assertEquals(0, run("stonith level add 1 n1 ipmi"), out::toString);
    assertEquals(0, run("stonith level add 2 n1 pdu"), out::toString);
    assertEquals(0, run("stonith level add 2 n1 ipmi"), out::toString);
    assertEquals(0, run("stonith level add 1 regexp%n.* pdu"), out::toString);
    assertEquals(0, run("stonith level add 1 attrib%rack=r1 pdu"), out::toString);
    assertLevels(
        """
        fencing:
          - {node: n1, level: 1, devices: [ipmi]}
          - {node: n1, level: 2, devices: [pdu, ipmi]}
          - {pattern: n.*, level: 1, devices: [pdu]}
          - {attribute: rack, value: r1, level: 1, devices: [pdu]}
        """);
    out.getBuffer().setLength(0);
    assertEquals(0, run("stonith level"));
    assertEquals(
        """
        Fencing Levels:
          Target: n1
            Level 1 - ipmi
            Level 2 - pdu,ipmi
          Target: regexp%n.*
            Level 1 - pdu
          Target: attrib%rack=r1
            Level 1 - pdu
        """,
        out.toString());
    assertEquals(64, run("stonith level clear stonith"), out::toString);
    assertEquals(0, run("stonith level delete 2 target n1 stonith pdu ipmi"), out::toString);
    assertEquals(0, run("stonith level remove 1 n1 ipmi"), out::toString);
    assertEquals(0, run("stonith level clear target regexp%n.*"), out::toString);
    assertLevels("fencing:\n  - {attribute: rack, value: r1, level: 1, devices: [pdu]}\n");
    assertEquals(0, run("stonith level clear"), out::toString);
    assertLevels("");
    assertEquals(0, run("stonith level clear"), out::toString);
  }

  @Test
  void mistakesChangeNothing() throws IOException {
    assertEquals(65, run("stonith level add 1 n3 ipmi"));
    assertEquals(65, run("stonith level add 1 n1 ipmy"));
    assertEquals(65, run("stonith level add 10 n1 ipmi"));
    assertEquals(65, run("stonith level delete 1"));
    assertEquals(64, run("stonith level add 1 n1"));
    assertLevels("");
    assertTrue(out.toString().contains("hint: did you mean `ipmi`?"), out::toString);
  }

  @Test
  void verifyFindsUnknownNamesInACib() throws IOException {
    assertEquals(0, run("stonith level add 1 n1 ipmi"), out::toString);
    assertEquals(0, run("stonith level verify"), out::toString);
    Path cib = folder.resolve("cluster.xml");
    Files.writeString(
        cib,
        """
        <cib><configuration><crm_config/><nodes><node id="1" uname="n1"/></nodes><resources/><constraints/>
        <fencing-topology><fencing-level id="l" target="n1" index="1" devices="ipmi"/></fencing-topology>
        </configuration><status/></cib>
        """);
    file = cib;
    assertEquals(65, run("stonith level verify"), out::toString);
    assertTrue(out.toString().contains("found `ipmi`"), out::toString);
  }
}
