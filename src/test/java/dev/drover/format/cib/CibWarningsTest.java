package dev.drover.format.cib;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.model.config.Configuration;
import dev.drover.model.config.ResourceConfig.OperationConfig;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Checks that each word of a CIB that has no effect causes one warning. */
class CibWarningsTest {
  private final List<String> warnings = new ArrayList<>();

  private Configuration read(String sections) throws Exception {
    String text = "<cib validate-with='pacemaker-3.9'><configuration>\n" + sections;
    return CibReader.read(
            new ByteArrayInputStream(
                (text + "\n</configuration></cib>").getBytes(StandardCharsets.UTF_8)),
            "c",
            warning ->
                warnings.add(
                    warning.toString().replace(System.lineSeparator(), " ").replace("  ", " ")))
        .configuration();
  }

  private static String primitive(String content) {
    return "<resources><primitive id='web' class='ocf' provider='x' type='A'>\n"
        + content
        + "</primitive></resources>";
  }

  @Test
  void warnsAboutMisspeltOptions() throws Exception {
    read(
        """
        <crm_config><cluster_property_set id="cib-bootstrap-options">
          <nvpair id="1" name="no-quorom-policy" value="stop"/>
          <nvpair id="2" name="stonith-enabled" value="falsch"/>
          <nvpair id="3" name="cluster-recheck-interval" value="15 min"/>
          <nvpair id="4" name="last-lrm-refresh" value="1"/>
        </cluster_property_set><cluster_property_set id="SAPHanaSR">
          <nvpair id="5" name="hana_site_hook" value="SOK"/>
        </cluster_property_set></crm_config>\
        """);
    assertEquals(
        List.of(
            "c:3:3: found `no-quorom-policy`, expected the name of an option (cluster)"
                + " hint: did you mean `no-quorum-policy`?",
            "c:4:3: found `falsch`, expected `true` or `false` for fencing-enabled"),
        warnings);
  }

  @Test
  void warnsAboutOperationsThatDoNotRecur() throws Exception {
    read(
        primitive(
            """
            <operations>
              <op id="a" name="monitor" interval="abc"/>
              <op id="b" name="monitor" interval="-10s" role="Promoted"/>
              <op id="c" name="start" interval="0" timeout="1h30m"/>
              <op id="d" name="stop" interval="0s" on-fial="block"/>
            </operations>\
            """));
    assertEquals(5, warnings.size(), warnings::toString);
    assertTrue(warnings.get(0).startsWith("c:4:3: found `abc`, expected an interval"));
    assertTrue(
        warnings.contains(
            "c:6:3: found `1h30m`, expected a duration such as 30s, 5min or PT1H for timeout"),
        warnings::toString);
    assertTrue(
        warnings.contains(
            "c:7:3: found `on-fial`, expected the name of an option (operation) hint: did you mean `on-fail`?"),
        warnings::toString);
  }

  @Test
  void firstOfTwoEqualMonitorsCounts() throws Exception {
    Configuration configuration =
        read(
            primitive(
                """
                <operations>
                  <op id="a" name="monitor" interval="60s"/>
                  <op id="b" name="monitor" interval="1min" timeout="20s"/>
                </operations>\
                """));
    assertEquals(
        List.of("a"),
        configuration.resources().get(0).operations().stream().map(OperationConfig::id).toList());
    assertEquals(
        List.of(
            "c:5:3: found `monitor` again with the interval 1min, expected another interval than on"
                + " line 4, because only the first one is used"),
        warnings);
  }

  @Test
  void warnsAboutUnknownElementsAndAttributes() throws Exception {
    read(
        "<resources><primitve id='x' class='ocf' type='A'/>\n"
            + "<primitive id='web' class='ocf' type='A'/></resources>\n"
            + "<constraints><rsc_location id='l' rsc='web' node='n' score='1' resource-dicovery='never'/>\n"
            + "<rsc_order id='o' first='web' then='web' kind='Optinal'/></constraints>");
    assertEquals(
        List.of(
            "c:2:12: found `<primitve>`, expected one of the elements in <resources>: template, primitive, group, clone, master, bundle"
                + " hint: did you mean `primitive`?",
            "c:4:14: found `resource-dicovery`, expected one of the attributes of <rsc_location>: id, rsc, rsc-pattern, role, node, score, resource-discovery"
                + " hint: did you mean `resource-discovery`?",
            "c:5:1: found `Optinal`, expected one of Mandatory, Optional, Serialize in `kind`"
                + " hint: did you mean `Optional`?"),
        warnings);
  }

  @Test
  void warnsAboutCircularOrdersAndImpossibleDates() throws Exception {
    read(
        "<resources><primitive id='web' class='ocf' type='A'/><primitive id='db' class='ocf' type='A'/></resources>\n"
            + "<constraints><rsc_order id='o1' first='web' then='db'/>\n"
            + "<rsc_order id='o2' first='db' then='web'/>\n"
            + "<rsc_location id='l' rsc='web'><rule id='r' score='1'>"
            + "<date_expression id='d' operation='lt' end='2026-02-30'/></rule></rsc_location>"
            + "</constraints>");
    assertEquals(2, warnings.size(), warnings::toString);
    assertTrue(warnings.get(0).startsWith("c:4:1: found the order `web → db → web`"));
    assertThat(warnings.get(1)).contains("found `2026-02-30`, expected a valid date");
  }

  @Test
  void namesCannotForgeLinesOfReports() throws Exception {
    String text =
        "<cib><configuration><nodes><node id='1' uname='a&#10;* Stop db'/></nodes></configuration></cib>";
    assertEquals("a\\n* Stop db", RoundTrip.read(text).configuration().nodes().get(0).name());
  }
}
