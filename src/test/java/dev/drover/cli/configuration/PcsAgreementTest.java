package dev.drover.cli.configuration;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.drover.change.ConfigurationStore.ConfigurationText;
import dev.drover.format.yaml.OperationReader;
import dev.drover.levels.TestLevel;
import dev.drover.model.DurationParser;
import dev.drover.model.config.ResourceConfig;
import dev.drover.model.config.ResourceConfig.OperationConfig;
import dev.drover.model.config.SettingSet;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Compares the resources that {@code create} adds with those of the installed {@code pcs}. */
@Tag(TestLevel.REAL)
class PcsAgreementTest extends FileCommandTestBase {
  private static final String PCS = "/usr/sbin/pcs";
  private static final String CIBADMIN = "/usr/sbin/cibadmin";

  @ParameterizedTest
  @CsvSource({
    "/usr/lib/ocf/resource.d/pacemaker/Stateful, resource create r ocf:pacemaker:Stateful promotable",
    "/usr/lib/ocf/resource.d/heartbeat/Filesystem, resource create r ocf:heartbeat:Filesystem device=/dev/vdb directory=/srv fstype=xfs op stop timeout=5min",
    "/usr/lib/ocf/resource.d/heartbeat/redis, resource create r ocf:heartbeat:redis promotable --no-default-ops",
    "/usr/lib/ocf/resource.d/heartbeat/pgsqlms, resource create r ocf:heartbeat:pgsqlms promotable",
    "/usr/lib/ocf/resource.d/heartbeat/Dummy, resource create r ocf:heartbeat:Dummy op monitor interval=3s",
    "/etc/init.d/procps, resource create r lsb:procps",
    "/usr/sbin/fence_scsi, stonith create r fence_scsi devices=/dev/vdc"
  })
  void createdResourceHasTheSameOperations(Path agent, String command) throws Exception {
    assumeTrue(
        Stream.of(agent, Path.of(PCS), Path.of(CIBADMIN)).allMatch(Files::isExecutable),
        "pcs, cibadmin or the agent is not installed");
    String emptyCib = execute(CIBADMIN + " --empty");
    Path byPcs = Files.writeString(folder.resolve("pcs.xml"), emptyCib);
    execute(PCS + " -f " + byPcs + " " + command);
    List<String> expected = describe(byPcs);

    writeFile("nodes: [n1]\n");
    assertEquals(0, run(command), out::toString);
    assertEquals(expected, describe(file));

    String node = "<nodes><node id=\"1\" uname=\"n1\"/></nodes>";
    file = Files.writeString(folder.resolve("cib.xml"), emptyCib.replace("<nodes/>", node));
    assertEquals(0, run(command), out::toString);
    assertEquals(expected, describe(file));
  }

  private String execute(String command) throws Exception {
    Path output = folder.resolve("output");
    Path errors = folder.resolve("errors");
    Process process =
        new ProcessBuilder(command.split(" "))
            .redirectOutput(output.toFile())
            .redirectError(errors.toFile())
            .start();
    try {
      assertTrue(process.waitFor(2, TimeUnit.MINUTES), command);
    } finally {
      process.destroyForcibly();
    }
    assertEquals(0, process.exitValue(), Files.readString(errors));
    return Files.readString(output);
  }

  /** Returns the options and operations of the resource, without operations that never run. */
  private static List<String> describe(Path file) throws Exception {
    ResourceConfig resource =
        new ConfigurationText(file.toString(), Files.readString(file))
            .readState()
            .configuration()
            .allResources()
            .filter(each -> each.id().equals("r"))
            .findFirst()
            .orElseThrow();
    return Stream.concat(
            Stream.of(SettingSet.combine(resource.meta()).toString()),
            resource.operations().stream()
                .filter(operation -> OperationReader.NAMES.contains(operation.name()))
                .map(PcsAgreementTest::describe)
                .sorted())
        .toList();
  }

  private static String describe(OperationConfig operation) {
    Map<String, String> options = operation.attributes();
    return "%s every %d, timeout %d, delay %d, role %s, %s"
        .formatted(
            operation.name(),
            DurationParser.parseMillisOrZero(operation.interval()),
            DurationParser.parseMillisOrZero(options.getOrDefault("timeout", "0")),
            DurationParser.parseMillisOrZero(options.getOrDefault("start-delay", "0")),
            options.get("role"),
            SettingSet.combine(operation.parameters()));
  }
}
