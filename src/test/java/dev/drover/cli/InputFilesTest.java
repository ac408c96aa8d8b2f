package dev.drover.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.GZIPOutputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;
import org.apache.commons.compress.compressors.bzip2.BZip2CompressorOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks that files are read by their content, or rejected with the place and the cause. */
class InputFilesTest {
  private static final String CLUSTER =
      "# Büro\ncluster: c\noptions: {fencing-enabled: false}\nnodes: [a]\n"
          + "resources: [{primitive: web, agent: 'ocf:pacemaker:Dummy'}]\n";

  private static final String CIB =
      """
      <cib have-quorum="1"><configuration>
        <crm_config><cluster_property_set id="cib-bootstrap-options">
          <nvpair id="o" name="fencing-enabled" value="false"/></cluster_property_set></crm_config>
        <nodes><node id="1" uname="a"/></nodes>
        <resources><primitive id="web" class="ocf" provider="pacemaker" type="Dummy"/></resources>
      </configuration>%s</cib>
      """;

  private static final String ONLINE =
      "<status><node_state id='1' uname='a' in_ccm='true' crmd='online' join='member' expected='member'/></status>";

  @TempDir private Path folder;

  private final StringWriter out = new StringWriter();
  private final StringWriter err = new StringWriter();

  private int simulate(String... arguments) {
    String[] all = new String[arguments.length + 2];
    all[0] = "simulate";
    all[1] = "--run";
    System.arraycopy(arguments, 0, all, 2, arguments.length);
    return Drover.run(new PrintWriter(out), new PrintWriter(err), all);
  }

  private Path write(String name, byte[] content) throws IOException {
    Path file = folder.resolve(name);
    Files.createDirectories(file.getParent());
    return Files.write(file, content);
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.UTF_8);
  }

  private static byte[] bzip2(byte[] content) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (OutputStream packed = new BZip2CompressorOutputStream(bytes)) {
      packed.write(content);
    }
    return bytes.toByteArray();
  }

  /**
   * Checks that {@code drover simulate} and {@code drover why} read a cluster that starts "web".
   */
  private void assertStarts(Path file) {
    out.getBuffer().setLength(0);
    assertEquals(0, simulate(file.toString()), err::toString);
    assertTrue(out.toString().contains("Start      web"), out::toString);
    out.getBuffer().setLength(0);
    assertEquals(0, why(file), err::toString);
    assertTrue(out.toString().startsWith("web runs on a: "), out::toString);
  }

  private int why(Path file) {
    return Drover.run(new PrintWriter(out), new PrintWriter(err), "why", "web", file.toString());
  }

  @Test
  void contentDeterminesTheFormat() throws IOException {
    String cib = CIB.formatted(ONLINE);
    assertStarts(write("cluster.YAML", bytes(CLUSTER)));
    assertStarts(write("cluster.txt", bytes(CLUSTER)));
    assertStarts(write("windows.yaml", CLUSTER.getBytes(StandardCharsets.UTF_16)));
    assertStarts(write("cib", bytes(cib)));
    assertStarts(write("pe-input-7.bz2", bzip2(bytes(cib))));
    assertEquals("", err.toString());
  }

  @Test
  void readsFoldersAndReportsWithCibsOfAnyName() throws IOException {
    byte[] cib = bzip2(bytes(CIB.formatted(ONLINE)));
    write("inputs/pe-input-7.bz2", cib);
    write("inputs/notes.txt", bytes("nothing to simulate"));
    assertStarts(folder.resolve("inputs"));
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (TarArchiveOutputStream tar = new TarArchiveOutputStream(new GZIPOutputStream(bytes))) {
      TarArchiveEntry entry = new TarArchiveEntry("report/a/pengine/pe-input-7.bz2");
      entry.setSize(cib.length);
      tar.putArchiveEntry(entry);
      tar.write(cib);
      tar.closeArchiveEntry();
    }
    assertStarts(write("report.tar.gz", bytes.toByteArray()));
    Files.createDirectory(folder.resolve("empty"));
    assertEquals(65, simulate(folder.resolve("empty").toString()));
    assertTrue(err.toString().contains("found no file to simulate"), err::toString);
  }

  @Test
  void oneBadFileDoesNotStopTheOthers() throws IOException {
    Path first = write("a.yaml", bytes(CLUSTER));
    Path bad = write("b.yaml", CLUSTER.getBytes(StandardCharsets.ISO_8859_1));
    Path last = write("c.yaml", bytes(CLUSTER));
    Path results = folder.resolve("results");
    assertEquals(
        65, simulate("--output-dir=" + results, first.toString(), bad.toString(), last.toString()));
    assertEquals(
        bad
            + ":1:4: found bytes that are not UTF-8, expected text in UTF-8: save the file with this encoding\n",
        Files.readString(results.resolve("b.error")));
    assertTrue(Files.exists(results.resolve("c.summary")));
    assertEquals(65, simulate(first.toString(), bad.toString(), last.toString()));
    assertTrue(out.toString().contains("=== " + last), out::toString);
  }

  @Test
  void filesWithTheSameNameKeepTheirResults() throws IOException {
    Path inputs = folder.resolve("inputs");
    for (String site : List.of("north", "south")) {
      Files.createDirectories(inputs.resolve(site));
      Files.write(inputs.resolve(site).resolve("a.yaml"), bytes(CLUSTER));
    }
    Path results = folder.resolve("results");
    assertEquals(0, simulate("--output-dir=" + results, inputs.toString()));
    assertTrue(Files.exists(results.resolve("a.summary")));
    assertTrue(Files.exists(results.resolve("south-a.summary")));
  }

  @Test
  void resultsSayWhyResourcesDoNotRun() throws IOException {
    Path file =
        write("a.yaml", bytes(CLUSTER + "constraints: [{locate: web, on: a, score: -INFINITY}]"));
    Path results = folder.resolve("results");
    assertEquals(0, simulate("--output-dir=" + results, file.toString()));
    out.getBuffer().setLength(0);
    assertEquals(0, simulate(file.toString()));
    String stopped = Files.readString(results.resolve("a.stopped"));
    assertTrue(stopped.contains("web does not run: "), stopped);
    assertEquals(out.toString(), Files.readString(results.resolve("a.summary")) + "\n" + stopped);
    write("a.yaml", bytes("nodes: [a]"));
    assertEquals(0, simulate("--output-dir=" + results, file.toString()));
    assertFalse(Files.exists(results.resolve("a.stopped")));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "Cluster Name: c\\nCorosync Nodes:\\n a b | the output of `pcs config`",
        "node 1: a\\nprimitive web Dummy \\\\\\n  op monitor interval=10s | the output of `crm configure show`",
      })
  void namesTheFormatOfOtherPrograms(String text, String format) throws IOException {
    Path file = write("c.txt", bytes(text.replace("\\n", "\n").replace("\\\\", "\\")));
    assertEquals(65, simulate(file.toString()));
    assertTrue(err.toString().startsWith("error: " + file + ": found " + format), err::toString);
    assertTrue(err.toString().contains("hint: run `cibadmin --query"), err::toString);
  }

  @Test
  void printsTheClusterInitOfACorosyncConfiguration() throws IOException {
    Path file =
        write(
            "c.txt",
            bytes(
                "totem {\n cluster_name: shop\n}\nnodelist {\n node {\n name: a\n ring0_addr: 10.0.0.1\n }\n}"));
    assertEquals(65, simulate(file.toString()));
    assertTrue(err.toString().contains("found a Corosync configuration"), err::toString);
    assertTrue(
        err.toString().contains("`drover cluster init --cluster shop --member a=10.0.0.1`"),
        err::toString);
  }

  @Test
  void namesTheCommandThatRunsFeatures() throws IOException {
    Path file = write("web.txt", bytes("Feature: web\n  Scenario: x\n"));
    assertEquals(65, simulate(file.toString()));
    assertTrue(err.toString().contains("hint: use `drover test` to run it"), err::toString);
  }

  @Test
  void saysThatACibLacksTheStateOfTheNodes() throws IOException {
    Path file = write("cib.xml", bytes(CIB.formatted("")));
    assertEquals(0, simulate(file.toString()));
    assertFalse(out.toString().contains("Start "), out::toString);
    assertTrue(err.toString().contains("hint: use `--all-online`"), err::toString);
    assertEquals(0, simulate("--all-online", file.toString()));
    assertTrue(out.toString().contains("Start      web"), out::toString);
  }

  @Test
  void showsControlCharactersOfNames() throws IOException {
    Path file =
        write(
            "c.yaml", bytes(CLUSTER.replace("'ocf:pacemaker:Dummy'", "\"systemd:x\\u001b[31m\"")));
    simulate(file.toString());
    assertFalse(out.toString().contains("\u001b"), out::toString);
    assertTrue(out.toString().contains("systemd:x\\x1b[31m"), out::toString);
  }
}
