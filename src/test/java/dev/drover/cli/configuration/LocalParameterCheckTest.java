package dev.drover.cli.configuration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.change.ConfigurationChange;
import dev.drover.change.ConfigurationChange.Mode;
import dev.drover.change.ConfigurationChange.Result;
import dev.drover.change.ConfigurationStore;
import dev.drover.change.FileStore;
import dev.drover.change.LocalParameterCheck;
import dev.drover.change.edit.AgentAdvice;
import dev.drover.change.edit.NewResource;
import dev.drover.change.edit.WordSections;
import dev.drover.daemon.TestScripts;
import dev.drover.format.InputException;
import dev.drover.loading.DefaultScheduler;
import dev.drover.loading.LocalAgents;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Changes a file on a machine with one resource agent. */
class LocalParameterCheckTest {
  private static final String AGENT =
      """
      #!/bin/sh
      cat <<END
      <resource-agent name="ip"><version>1.0</version><parameters>
      <parameter name="ip" required="1"><content type="string"/></parameter>
      <parameter name="nic"><content type="string"/></parameter>
      </parameters><actions/></resource-agent>
      END
      """;

  @TempDir private Path folder;
  private Path file;

  @BeforeEach
  void write() throws IOException {
    TestScripts.write(folder, "ocf/resource.d/test/ip", AGENT);
    file = Files.writeString(folder.resolve("cluster.yaml"), "nodes: [n1]\n");
  }

  private Result create(String agent, String... parameters) throws IOException, InputException {
    LocalAgents agents = new LocalAgents(folder.resolve("ocf"), List.of(folder.resolve("sbin")));
    return new ConfigurationChange(
            new FileStore(file, DefaultScheduler::create, new LocalParameterCheck(agents)),
            Mode.PLAIN)
        .run(
            new NewResource(
                "vip",
                agent,
                new WordSections(List.of(parameters)),
                AgentAdvice.NONE,
                false,
                null));
  }

  @Test
  void misspeltAndMissingParametersAreRejected() throws IOException, InputException {
    Result misspelt = create("ocf:test:ip", "ip=192.0.2.1", "nik=eth0");
    assertEquals(65, misspelt.exitCode());
    assertTrue(misspelt.message().contains("hint: did you mean `nic`?"), misspelt::message);
    Result missing = create("ocf:test:ip", "nic=eth0");
    assertTrue(
        missing.message().contains("vip: ocf:test:ip requires the parameter ip"), missing::message);
    assertEquals("nodes: [n1]\n", Files.readString(file));
  }

  @Test
  void agentThatIsNotInstalledHereCausesAWarning() throws IOException, InputException {
    Result result = create("ocf:test:other", "nik=eth0");
    assertEquals(
        "changed %s%nwarning: `ocf:test:other` is not installed here: its parameters were not checked"
            .formatted(file),
        result.message());
    assertThat(Files.readString(file)).contains("ocf:test:other");
  }

  @Test
  void validParametersAreAccepted() throws IOException, InputException {
    assertEquals("changed " + file, create("ocf:test:ip", "ip=192.0.2.1").message());
  }

  @Test
  void formerProblemOfAResourceDoesNotBlockItsChange() throws IOException, InputException {
    Files.writeString(
        file,
        "nodes: [n1]\nresources: [{primitive: vip, agent: 'ocf:test:ip', parameters: {ip: a, old: b}}]\n");
    LocalAgents agents = new LocalAgents(folder.resolve("ocf"), List.of());
    FileStore store =
        new FileStore(file, DefaultScheduler::create, new LocalParameterCheck(agents));
    String changed = store.read().text().replace("ip: a", "ip: c");
    assertEquals(
        0,
        store
            .replace(new ConfigurationStore.ConfigurationText(file.toString(), changed), List.of())
            .exitCode());
  }
}
