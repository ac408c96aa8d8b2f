package dev.drover.cli.configuration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.cli.starter.CommandResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a conversion keeps the defaults of the format that it comes from. */
class ConvertedDefaultsTest {
  private static final String CLUSTER_FILE =
      """
      options: {fencing-enabled: false}
      nodes: {a: {attributes: {master-db: 10}}, b: {attributes: {master-db: 5}}}
      resources:
        - {primitive: web, agent: "systemd:web"}
        - {clone: db-clone, options: {promotable: true}, of: {primitive: db, agent: "ocf:pacemaker:Stateful"}}
      constraints: [{order: [promote db-clone, web]}]
      """;
  private static final String CIB =
      """
      <cib><configuration>
        <crm_config><cluster_property_set id="o"><nvpair id="f" name="stonith-enabled" value="false"/></cluster_property_set></crm_config>
        <nodes><node id="a" uname="a"/><node id="b" uname="b"/></nodes>
        <resources>
          <primitive id="web" class="systemd" type="web"/>
          <clone id="db-clone">
            <meta_attributes id="m"><nvpair id="p" name="promotable" value="true"/></meta_attributes>
            <primitive id="db" class="ocf" provider="pacemaker" type="Stateful"/>
          </clone>
        </resources>
        <constraints><rsc_order id="order" first="db-clone" first-action="promote" then="web"/></constraints>
      </configuration><status/></cib>
      """;

  @TempDir private Path folder;

  private Path write(String text, int conversions) throws IOException {
    Path file = Files.writeString(folder.resolve("cluster-0"), text);
    for (int i = 1; i <= conversions; i++) {
      String converted = CommandResult.run("config convert", file).expect(0);
      file = Files.writeString(folder.resolve("cluster-" + i), converted);
    }
    return file;
  }

  private void assertPasses(Path cluster, String steps) throws IOException {
    String scenario =
        "scenario: converted\ncluster: %s\nstart: online\nsteps:\n%s"
            .formatted(cluster.getFileName(), steps);
    CommandResult.run("test", Files.writeString(folder.resolve("test.yaml"), scenario)).expect(0);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2})
  void clusterFileKeepsItsDefaults(int conversions) throws IOException {
    assertPasses(
        write(CLUSTER_FILE, conversions),
        """
        - then: [{in-order: [promote db, start web]}, {runs: web, on: a}]
        - when: [{dies: web}, {time-passes: 20s}, {dies: web}, {time-passes: 20s}, {dies: web}, {time-passes: 20s}]
          then: [{runs: web, on: b}]
        - when: [{fails: {resource: web, operation: start, on: b}}, {dies: web}, {time-passes: 1min}]
          then: [{runs: web, on: a}]
        """);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 2})
  void cibKeepsThoseOfPacemaker(int conversions) throws IOException {
    Path cluster = write(CIB, conversions);

    // No instance has a promotion score, so a start that waited for one would never come.
    assertPasses(
        cluster,
        """
        - then: [{runs: web, on: a}, {never: [monitor web, monitor db]}]
        - when: [{fails: {resource: web, operation: start, on: b}}, {standby: a}, {time-passes: 10min}]
          then: [{stopped: web}]
        """);
    assertThat(Files.readString(cluster)).doesNotContain("drover_file_defaults");
  }
}
