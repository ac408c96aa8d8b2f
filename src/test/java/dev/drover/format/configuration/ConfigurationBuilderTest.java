package dev.drover.format.configuration;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.drover.format.InputException;
import dev.drover.format.cib.CibReader;
import dev.drover.format.yaml.ClusterFileReader;
import dev.drover.model.config.Configuration;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks that templates mean the same in cluster files and CIBs. */
class ConfigurationBuilderTest {
  private static final String CLUSTER_FILE =
      """
      nodes: [a]
      templates:
        - {template: t, agent: "ocf:heartbeat:Dummy", operations: [{operation: monitor, %s}]}
      resources:
        - {primitive: web, template: t, operations: [{operation: monitor, %s}]}
      """;

  private static final String CIB =
      """
      <cib><configuration><crm_config/><nodes/><resources>
        <template id="t" class="ocf" provider="heartbeat" type="Dummy">
          <operations><op id="t-monitor" name="monitor" %s/></operations>
        </template>
        <primitive id="web" template="t">
          <operations><op id="web-monitor" name="monitor" %s/></operations>
        </primitive>
      </resources><constraints/></configuration><status/></cib>
      """;

  @ParameterizedTest
  @CsvSource({
    "'interval: 10s', 'interval: 30s', 30s",
    "'interval: 10s', 'interval: 10s', 10s",
    "'interval: 10s, role: Promoted', 'interval: 11s', 11s 10s",
    "'interval: 10s, role: Promoted', 'interval: 10s', 10s",
  })
  void operationsReplaceThoseOfTheTemplate(String ofTemplate, String own, String expected)
      throws Exception {
    assertEquals(
        expected,
        intervals(
            ClusterFileReader.read(CLUSTER_FILE.formatted(ofTemplate, own), "c").configuration()));
    String cib = CIB.formatted(toAttributes(ofTemplate), toAttributes(own));
    assertEquals(
        expected,
        intervals(
            CibReader.read(
                    new ByteArrayInputStream(cib.getBytes(StandardCharsets.UTF_8)),
                    "cib.xml",
                    warning -> {})
                .configuration()));
  }

  private static String toAttributes(String yaml) {
    return yaml.replaceAll("(\\w+): (\\w+),?", "$1=\"$2\"");
  }

  private static String intervals(Configuration configuration) throws InputException {
    List<String> intervals =
        configuration.resources().get(0).operations().stream()
            .map(each -> each.interval())
            .toList();
    return String.join(" ", intervals);
  }
}
