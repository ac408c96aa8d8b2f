package dev.drover.format.cib;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.drover.model.status.ReportedClusterStatus;
import dev.drover.model.status.ResourceHistory;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Reads status sections that Pacemaker accepts, although it never writes them. */
class IrregularStatusTest {
  private final List<Integer> warnedLines = new ArrayList<>();

  private ReportedClusterStatus read(String status) throws Exception {
    String text = "<cib><configuration/><status>" + status + "</status></cib>";
    return CibReader.read(
            new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8)),
            "c",
            warning -> warnedLines.add(warning.line()))
        .status();
  }

  private static String entry(String id, String operation, int callId, int exitCode) {
    return """
    <lrm_resource id="web" class="ocf" provider="x" type="A">
      <lrm_rsc_op id="%s" operation="%s" interval="0" call-id="%d" op-status="0" rc-code="%d"/>
    </lrm_resource>\
    """
        .formatted(id, operation, callId, exitCode);
  }

  private List<String> operationsOf(String... entries) throws Exception {
    List<ResourceHistory> histories =
        read("<node_state id='1'><lrm><lrm_resources>%s</lrm_resources></lrm></node_state>"
                .formatted(String.join("", entries)))
            .nodes()
            .get(0)
            .history();
    assertEquals(1, histories.size());
    return histories.get(0).operations().stream().map(record -> record.operation().text()).toList();
  }

  @Test
  void elementsWithoutIdAreIgnoredWithAWarning() throws Exception {
    ReportedClusterStatus status =
        read(
            """
            <node_state uname="a"/>
            <node_state id="2" uname="b"><lrm><lrm_resources>
              <lrm_resource class="ocf" provider="x" type="A"/>
              <lrm_resource id="web" class="ocf" provider="x" type="A">
                <lrm_rsc_op operation="start" op-status="0" rc-code="0"/>
              </lrm_resource>
            </lrm_resources></lrm></node_state>
            <tickets><ticket_state granted="true"/></tickets>\
            """);
    assertEquals(List.of(1, 3, 5, 8), warnedLines);
    assertEquals(1, status.nodes().size());
    assertEquals(1, status.nodes().get(0).history().size());
    assertEquals(List.of(), status.nodes().get(0).history().get(0).operations());
    assertEquals(List.of(), status.tickets());
  }

  @Test
  void repeatedEntriesOfAResourceAreCombined() throws Exception {
    String start = entry("web_last_0", "start", 4, 0);
    for (String probe :
        List.of(entry("probe", "monitor", 4, 7), entry("web_last_0", "monitor", 4, 7))) {
      assertEquals(List.of("start"), operationsOf(start, probe));
      assertEquals(List.of("start"), operationsOf(probe, start));
    }
    assertEquals(List.of("stop"), operationsOf(entry("web_last_0", "stop", 5, 0), start));
    assertEquals(List.of("start", "promote"), operationsOf(start, entry("other", "promote", 6, 0)));
  }
}
