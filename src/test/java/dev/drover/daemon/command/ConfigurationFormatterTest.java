package dev.drover.daemon.command;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.drover.daemon.command.changes.ConfigurationCommandHandler;
import dev.drover.format.InputException;
import dev.drover.format.cib.CibReader;
import dev.drover.format.yaml.ClusterFileReader;
import dev.drover.model.config.Configuration;
import dev.drover.state.ClusterStateMachine;
import dev.drover.state.ConfigurationOverride;
import dev.drover.state.ConfigurationOverride.Kind;
import dev.drover.state.LogEntry;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Shows that the formatted configuration contains overrides as comments, and can be applied again.
 */
class ConfigurationFormatterTest {
  private static final String YAML = "cluster: c\nnodes: [a, b]";
  private static final String XML =
      """
      <cib><configuration><crm_config/><nodes><node id="1" uname="a"/></nodes><resources/>
      <constraints/></configuration><status/></cib>
      """;

  private final ClusterStateMachine stateMachine =
      new ClusterStateMachine(ConfigurationFormatterTest::read);

  private static Configuration read(String name, String text) {
    try {
      return name.endsWith(".xml")
          ? CibReader.read(new ByteArrayInputStream(text.getBytes(UTF_8)), name, warning -> {})
              .configuration()
          : ClusterFileReader.read(text, name).configuration();
    } catch (InputException | IOException e) {
      throw new IllegalArgumentException(e);
    }
  }

  private String format(String name, String text, ConfigurationOverride... configurationOverrides) {
    stateMachine.apply(1, new LogEntry.ConfigurationChange(-1, name, text, "ann", 0, null));
    stateMachine.apply(2, new LogEntry.OverrideChange(List.of(configurationOverrides), "ann", 0));
    return ConfigurationCommandHandler.format(stateMachine.snapshot());
  }

  @Test
  void fileWithoutOverridesIsUnchanged() {
    assertEquals(YAML, format("c.yaml", YAML));
  }

  @Test
  void overridesFollowFileAsComments() {
    String shown =
        format(
            "c.yaml",
            YAML,
            new ConfigurationOverride(Kind.LOCATION, "web", "b", "INFINITY"),
            new ConfigurationOverride(Kind.LOCATION, "web", "a", "-INFINITY"),
            new ConfigurationOverride(Kind.LOCATION, "db", "a", "5"),
            new ConfigurationOverride(Kind.NODE_ATTRIBUTE, "a", "standby", "on\nnodes: [evil]"),
            new ConfigurationOverride(Kind.CLUSTER_OPTION, "", "maintenance-mode", "true"));
    assertEquals(
        YAML
            + """

            # Overrides set by commands:
            # - web is moved to b
            # - web is banned from a
            # - db has a score of 5 for a
            # - `standby` of a is `on nodes: [evil]`
            # - the option `maintenance-mode` is `true`\
            """,
        shown);
    assertEquals(read("c.yaml", YAML), read("c.yaml", shown));
  }

  @Test
  void overridesFollowCibAsComment() {
    String shown =
        format(
            "c.xml",
            XML,
            new ConfigurationOverride(Kind.NODE_ATTRIBUTE, "a", "x", "--><evil/>"),
            new ConfigurationOverride(Kind.NODE_ATTRIBUTE, "a", "y", "-"));
    assertEquals(
        XML
            + """
            <!-- Overrides set by commands:
              `x` of a is `- -><evil/>`
              `y` of a is `-`
            -->\
            """,
        shown);
    assertEquals(read("c.xml", XML), read("c.xml", shown));
  }
}
