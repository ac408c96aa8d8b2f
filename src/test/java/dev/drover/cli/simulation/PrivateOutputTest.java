package dev.drover.cli.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.cli.Drover;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that no command copies a password into a file that other users can read. */
class PrivateOutputTest {
  private static final String CLUSTER =
      """
      nodes: [a, b]
      options: {fencing-enabled: false}
      resources:
        - {primitive: db, agent: "ocf:heartbeat:Dummy", parameters: {password: hunter2}, operations: {monitor: 10s}}
      """;

  @TempDir Path folder;

  @ParameterizedTest
  @ValueSource(
      strings = {
        "simulate IN/c.yaml --save-output OUT/state.xml",
        "simulate IN/c.yaml --save-output OUT/existing",
        "simulate IN/c.yaml --save-graph OUT/graph.xml --save-dotfile OUT/graph.dot",
        "simulate IN/c.yaml IN/s.yaml --output-dir OUT",
        "explore --max-downtime 1s IN/c.yaml --output-dir OUT",
        "explore --max-downtime 1s IN/s.yaml --output-dir OUT",
        "test IN/s.yaml --junit OUT/junit.xml",
        "cluster cib -f IN/c.yaml OUT/existing"
      })
  void filesWithThePasswordArePrivate(String command) throws Exception {
    Files.writeString(folder.resolve("c.yaml"), CLUSTER);
    Files.writeString(
        folder.resolve("s.yaml"),
        "scenario: s\ncluster:\n"
            + CLUSTER.indent(2)
            + "steps:\n  - when: [{time-passes: 1s}]\n    then: [{runs: db, on: b}]\n");
    Path output = Files.createDirectory(folder.resolve("out"));
    Files.setPosixFilePermissions(
        Files.createFile(output.resolve("existing")), PosixFilePermissions.fromString("rw-r--r--"));
    StringWriter printed = new StringWriter();
    PrintWriter writer = new PrintWriter(printed);
    String[] words =
        Stream.of(command.split(" "))
            .map(word ->
                word.replaceFirst("^IN", folder.toString()).replaceFirst("^OUT", output.toString()))
            .toArray(String[]::new);

    Drover.run(writer, writer, words);

    List<Path> written;
    try (Stream<Path> files = Files.list(output)) {
      written = files.filter(file -> file.toFile().length() > 0).toList();
    }
    assertThat(written).as(printed.toString()).isNotEmpty();
    for (Path file : written) {
      if (Files.readString(file).contains("hunter2")) {
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
            .as(file.toString())
            .isEqualTo("rw-------");
      }
    }
  }
}
