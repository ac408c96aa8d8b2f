package dev.drover.format.yaml;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.drover.format.yaml.ClusterFileMerger.MergeResult;
import dev.drover.model.config.Secrets;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Shows how two cluster files are compared, and how a change is applied to another state. */
class ClusterFileMergerTest {
  private static final String BASE =
      """
      nodes: [a, b]
      resources:
        - group: site
          members:
            - {primitive: ip, agent: "ocf:x:ip", parameters: {ip: 1, nic: eth0}}
            - {primitive: web, agent: "systemd:nginx"}
      constraints:
        - {locate: site, on: a, score: 1}
      """;

  private static List<String> differences(String before, String after) throws Exception {
    return ClusterFileComparison.differences(
            ClusterFileReader.read(before, "before").configuration(),
            ClusterFileReader.read(after, "after").configuration(),
            Secrets.WITHOUT_METADATA)
        .stream()
        .map(Object::toString)
        .toList();
  }

  private static MergeResult merge(String changed, String present) throws Exception {
    return ClusterFileMerger.merge(BASE, changed, present);
  }

  @Test
  void listsDifferencesByName() throws Exception {
    assertEquals(
        List.of(
            "+ nodes / c",
            "~ resources / site / members / ip / parameters / ip: 1 -> 2",
            "- resources / site / members / web: {primitive: web, agent: systemd:nginx}",
            "~ constraints / site a / score: 1 -> 5"),
        differences(
            BASE,
            BASE.replace("[a, b]", "{a: , b: , c: }")
                .replace("ip: 1", "ip: 2")
                .replaceAll(".*nginx.*\n", "")
                .replace("score: 1", "score: 5")));
    assertEquals(List.of(), differences(BASE, "# comment\n" + BASE));
  }

  @Test
  void hidesSecrets() throws Exception {
    String device = "  - {primitive: f, agent: 'stonith:x', parameters: {password: %s}}\n";
    String first = BASE.replace("constraints:", device.formatted("one") + "constraints:");
    String second = BASE.replace("constraints:", device.formatted("two") + "constraints:");
    assertEquals(
        List.of(
            "+ resources / f: {primitive: f, agent: stonith:x, parameters: {password: \"***\"}}"),
        differences(BASE, first));
    assertEquals(
        List.of("~ resources / f / parameters / password: \"***\" -> \"***\""),
        differences(first, second));
  }

  @Test
  void appliesChangesToPresentState() throws Exception {
    String changed =
        BASE.replace("ip: 1", "ip: 2")
            .replace("constraints:", "  - primitive: new\n    agent: systemd:new\nconstraints:");
    String present = "# ours\n" + BASE.replace("eth0", "eth1").replace("[a, b]", "[a, b, c]");
    assertEquals(
        new MergeResult(
            "# ours\n" + changed.replace("eth0", "eth1").replace("[a, b]", "[a, b, c]"), List.of()),
        merge(changed, present));
  }

  @Test
  void removesWhatOnlyOneSideChanged() throws Exception {
    MergeResult merged = merge(BASE.replaceAll(".*nginx.*\n", ""), BASE.replace("eth0", "eth1"));
    assertEquals(BASE.replaceAll(".*nginx.*\n", "").replace("eth0", "eth1"), merged.text());
  }

  @Test
  void namesConflicts() throws Exception {
    assertEquals(
        List.of("resources / site / members / ip / parameters / ip"),
        merge(BASE.replace("ip: 1", "ip: 2"), BASE.replace("ip: 1", "ip: 3")).conflicts());
    assertEquals(
        List.of("resources / site / members / web"),
        merge(BASE.replaceAll(".*nginx.*\n", ""), BASE.replace("nginx", "httpd")).conflicts());
  }
}
