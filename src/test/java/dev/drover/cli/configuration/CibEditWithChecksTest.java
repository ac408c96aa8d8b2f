package dev.drover.cli.configuration;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Changes an exported CIB, in which the options of primitives with checks are in several sets. */
class CibEditWithChecksTest extends FileCommandTestBase {
  private static final String CIB =
      """
      <cib validate-with="pacemaker-3.0" epoch="1">
        <configuration>
          <crm_config/>
          <nodes>
            <node id="1" uname="n1"/>
          </nodes>
          <resources>
            <primitive id="web" class="systemd" type="web">
              <meta_attributes id="web-defaults">
                <nvpair id="web-stickiness" name="resource-stickiness" value="1"/>
              </meta_attributes>
              <meta_attributes id="web-checks">
                <nvpair id="web-up" name="drover-check.up.tcp" value="127.0.0.1:24080"/>
              </meta_attributes>
              <meta_attributes id="web-options">
                <nvpair id="web-priority" name="priority" value="10"/>
              </meta_attributes>
              <meta_attributes id="web-command" score="INFINITY">
                <nvpair id="web-managed" name="is-managed" value="false"/>
              </meta_attributes>
            </primitive>
            <primitive id="db" class="systemd" type="db">
              <meta_attributes id="db-checks">
                <nvpair id="db-up" name="drover-check.up.tcp" value="127.0.0.1:24081"/>
              </meta_attributes>
              <meta_attributes id="db-command" score="INFINITY">
                <nvpair id="db-managed" name="is-managed" value="false"/>
              </meta_attributes>
            </primitive>
          </resources>
          <constraints/>
        </configuration>
        <status/>
      </cib>
      """;

  @BeforeEach
  void writeCib() throws IOException {
    file = Files.writeString(folder.resolve("cib.xml"), CIB);
  }

  private String change(String command) throws IOException {
    assertThat(run(command)).as("%s", out).isZero();
    return Files.readString(file);
  }

  @Test
  void optionIsRemovedFromTheSetThatHasIt() throws IOException {
    assertThat(change("resource manage web"))
        .doesNotContain("web-managed")
        .contains("web-stickiness", "web-up", "web-priority", "db-managed");
  }

  @Test
  void lastOptionBesideTheChecksIsRemoved() throws IOException {
    assertThat(change("resource manage db"))
        .doesNotContain("db-managed")
        .contains("db-up", "web-managed");
  }

  @Test
  void optionIsChangedInTheSetThatHasIt() throws IOException {
    assertThat(change("resource meta web resource-stickiness=5"))
        .containsOnlyOnce("name=\"resource-stickiness\"")
        .contains("id=\"web-stickiness\" name=\"resource-stickiness\" value=\"5\"");
  }
}
