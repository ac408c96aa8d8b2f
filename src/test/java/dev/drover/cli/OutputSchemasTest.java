package dev.drover.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that commands print the JSON of the schemas from which the manual is generated. */
class OutputSchemasTest {
  private static final String UNSAFE_CLUSTER =
      """
      options: {fencing-enabled: false, x-suppress-no-stickiness: it may move}
      nodes: [node1, node2]
      witnesses: [arbiter]
      resources:
        - {primitive: web, agent: "systemd:web", options: {resource-stickiness: 0}}
        - {primitive: db, agent: "systemd:db", options: {target-role: Stopped}}
        - {primitive: pool, agent: "systemd:pool"}
      constraints:
        - {locate: web, on: node1, score: 5}
        - {colocate: pool, with: db, score: INFINITY}
      """;

  @TempDir private Path folder;

  @Test
  void findingsMatch() throws IOException {
    assertThat(runAndValidate("verify", "cluster", "verify").path("suppressed")).isNotEmpty();
  }

  @Test
  void explanationsMatch() throws IOException {
    assertThat(runAndValidate("why", "why", "pool").path("proof")).isNotEmpty();
    assertThat(runAndValidate("why", "why", "web").path("scoreRules")).isNotEmpty();
  }

  @Test
  void explorationMatches() throws IOException {
    JsonNode result = runAndValidate("explore", "explore", "--output-dir", folder.toString());
    assertThat(result.path("violations")).isNotEmpty();
  }

  @Test
  void comparisonMatches() throws IOException {
    String baseline =
        UNSAFE_CLUSTER.replace("on: node1", "on: node2").replace("Stopped", "Started");
    Path file = Files.writeString(folder.resolve("baseline.yaml"), baseline);
    JsonNode result =
        runAndValidate(
            "explore-against",
            "explore",
            "--against=" + file,
            "--max-sequences=4",
            "--output-dir=" + folder);
    assertThat(result.path("result").asText()).isEqualTo("worse");
    assertThat(result.at("/differences/0/causes/0/name").asText()).contains("target-role");
    assertThat(result.at("/differences/0/before/scenario").asText()).endsWith(".yaml");
  }

  private JsonNode runAndValidate(String schemaName, String... command) throws IOException {
    List<String> words = new ArrayList<>(List.of(command));
    words.add(Files.writeString(folder.resolve("cluster.yaml"), UNSAFE_CLUSTER).toString());
    words.add("--output-as=json");
    StringWriter out = new StringWriter();
    Drover.run(
        new PrintWriter(out), new PrintWriter(Writer.nullWriter()), words.toArray(String[]::new));

    ObjectMapper mapper = new ObjectMapper();
    JsonNode output = mapper.readTree(out.toString());
    JsonNode schema =
        mapper.readTree(Path.of("docs/schema", schemaName + "-output.schema.json").toFile());
    assertThat(
            SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_2020_12)
                .getSchema(schema)
                .validate(output))
        .isEmpty();
    return output;
  }
}
