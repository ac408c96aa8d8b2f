package dev.drover.scheduler.digest;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.drover.model.AgentId;
import dev.drover.model.fact.ParameterChange;
import dev.drover.model.status.OperationRecord;
import dev.drover.model.task.TaskName;
import dev.drover.scheduler.digest.ParameterDigests.DigestInput;
import java.util.LinkedHashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;

/**
 * Each digest below is the MD5 sum of the text in its comment, with a space before it and a line
 * feed after it.
 */
class ParameterDigestsTest {
  /** {@code <parameters/>}. */
  private static final String NO_PARAMETERS = "f2317cad3d54cec5d7d7aa7d0bf35cf8";

  /** {@code <parameters ip="10.0.0.1"/>}. */
  private static final String IP = "ba6a72f3ccfb84f58fad1ff6a1d34598";

  /** {@code <parameters ip="10.0.0.1" nic="eth0"/>}. */
  private static final String IP_NIC = "2fb38347148bb479964377be77233b6e";

  /** {@code <parameters CRM_meta_timeout="20000" ip="10.0.0.1" nic="eth0"/>}. */
  private static final String IP_NIC_TIMEOUT = "c30300c77223c1161896949a7bda56cd";

  /** {@code <parameters ip="10.0.0.1" nic="eth0" trace="1"/>}. */
  private static final String IP_NIC_TRACE = "d103acdd21c73db694be9d3bd008250a";

  /** {@code <parameters login="admin" pcmk_host_map="a:1"/>}. */
  private static final String LOGIN_HOSTS = "85a5822f80d152ef79f6ec453368ce09";

  /** {@code <parameters login="admin"/>}. */
  private static final String LOGIN = "1281083122b902973b31a83e5afc6bec";

  private static final AgentId ADDRESS_AGENT = new AgentId("ocf", "heartbeat", "IPaddr2");
  private static final AgentId DEVICE_AGENT = new AgentId("stonith", null, "fence_ipmilan");
  private static final Map<String, String> IP_AND_NIC = Map.of("nic", "eth0", "ip", "10.0.0.1");
  private static final Map<String, String> OTHER_IP = Map.of("nic", "eth0", "ip", "10.0.0.2");
  private static final Map<String, String> OTHER_NIC = Map.of("nic", "eth1", "ip", "10.0.0.1");

  @Test
  void parameterOrderDoesNotMatter() {
    assertEquals(ParameterChange.NONE, compare(start("op-digest", IP_NIC), IP_AND_NIC));
    assertEquals(ParameterChange.NONE, compare(start("op-digest", NO_PARAMETERS), Map.of()));
  }

  @Test
  void parametersAddedByClusterAreIgnored() {
    Map<String, String> more =
        Map.of(
            "ip",
            "10.0.0.1",
            "CRM_meta_name",
            "start",
            "id",
            "x",
            "on_node",
            "a",
            "pcmk_external_ip",
            "10.0.0.9");
    assertEquals(ParameterChange.NONE, compare(start("op-digest", IP), more));
  }

  @Test
  void valuesAreEscapedAndNamesSortedByBytes() {
    // <parameters Z="1" a="&lt;b&gt; &amp; &quot;c&quot; it's&#x0A;&#x7F;" ü="ä"/>
    Map<String, String> odd = Map.of("ü", "ä", "a", "<b> & \"c\" it's\n\u007f", "Z", "1");
    assertEquals(
        ParameterChange.NONE, compare(start("op-digest", "193f67dda08813e3e0c84f46ec3a43b4"), odd));
  }

  @Test
  void changeRequiresRestartIfAgentCannotReload() {
    assertEquals(ParameterChange.RESTART, compare(start("op-digest", IP_NIC), OTHER_IP));
  }

  @Test
  void onlyListedParametersRequireRestartIfAgentCanReload() {
    OperationRecord record =
        start("op-digest", IP_NIC, "op-force-restart", " ip state ", "op-restart-digest", IP);
    assertEquals(ParameterChange.NONE, compare(record, IP_AND_NIC));
    assertEquals(ParameterChange.RELOADABLE, compare(record, OTHER_NIC));
    assertEquals(ParameterChange.RESTART, compare(record, OTHER_IP));
  }

  @Test
  void emptyRestartListMakesAllParametersReloadable() {
    OperationRecord record =
        start("op-digest", IP_NIC, "op-force-restart", "", "op-restart-digest", NO_PARAMETERS);
    assertEquals(ParameterChange.RELOADABLE, compare(record, OTHER_IP));
  }

  @Test
  void changedStartParametersRequireRestart() {
    OperationRecord record =
        start("op-digest", IP_NIC, "op-force-restart", " ip ", "op-restart-digest", IP);
    DigestInput traced =
        new DigestInput(
            ADDRESS_AGENT, IP_AND_NIC, Map.of("trace", "1", "ip", "overruled"), 20_000, null);
    assertEquals(ParameterChange.RESTART, ParameterDigests.compare(record, traced));
    assertEquals(
        ParameterChange.NONE, ParameterDigests.compare(start("op-digest", IP_NIC_TRACE), traced));
  }

  @Test
  void changedTimeoutOfRecurringOperationIsReloadable() {
    OperationRecord record = record("monitor", 10_000, Map.of("op-digest", IP_NIC_TIMEOUT));
    assertEquals(ParameterChange.NONE, compare(record, IP_AND_NIC));
    DigestInput longer = new DigestInput(ADDRESS_AGENT, IP_AND_NIC, Map.of(), 30_000, null);
    assertEquals(ParameterChange.RELOADABLE, ParameterDigests.compare(record, longer));
  }

  @Test
  void missingDigestMakesChangeUnknown() {
    assertEquals(ParameterChange.UNKNOWN, compare(start(), IP_AND_NIC));
  }

  @Test
  void compareWithoutPrivateIgnoresPrivateParameters() {
    OperationRecord record =
        start(
            "op-digest",
            IP_NIC,
            "op-secure-params",
            " nic ",
            "op-secure-digest",
            IP,
            "crm_feature_set",
            "3.19.0");
    DigestInput masked = new DigestInput(ADDRESS_AGENT, OTHER_NIC, Map.of(), 20_000, null);
    assertEquals(ParameterChange.RESTART, ParameterDigests.compare(record, masked));
    assertEquals(
        ParameterChange.PRIVATE_ONLY, ParameterDigests.compareWithoutPrivate(record, masked));
    DigestInput changed = new DigestInput(ADDRESS_AGENT, OTHER_IP, Map.of(), 20_000, null);
    assertEquals(ParameterChange.RESTART, ParameterDigests.compareWithoutPrivate(record, changed));
    DigestInput same = new DigestInput(ADDRESS_AGENT, IP_AND_NIC, Map.of(), 20_000, null);
    assertEquals(ParameterChange.NONE, ParameterDigests.compareWithoutPrivate(record, same));
  }

  @Test
  void featureSetsBefore316ExcludeClusterParametersOfDevice() {
    Map<String, String> masked = Map.of("login", "admin", "passwd", "****", "pcmk_host_map", "a:1");
    DigestInput early = new DigestInput(DEVICE_AGENT, masked, Map.of(), 20_000, "3.15.9");
    DigestInput late = new DigestInput(DEVICE_AGENT, masked, Map.of(), 20_000, null);
    OperationRecord agentOnly =
        start(
            "op-digest", NO_PARAMETERS, "op-secure-params", " passwd ", "op-secure-digest", LOGIN);
    OperationRecord whole =
        start(
            "op-digest",
            NO_PARAMETERS,
            "op-secure-params",
            " passwd ",
            "op-secure-digest",
            LOGIN_HOSTS);
    assertEquals(
        ParameterChange.PRIVATE_ONLY, ParameterDigests.compareWithoutPrivate(agentOnly, early));
    assertEquals(ParameterChange.RESTART, ParameterDigests.compareWithoutPrivate(whole, early));
    assertEquals(ParameterChange.RESTART, ParameterDigests.compareWithoutPrivate(agentOnly, late));
    assertEquals(ParameterChange.PRIVATE_ONLY, ParameterDigests.compareWithoutPrivate(whole, late));
  }

  @Test
  void recordedFeatureSetTakesPrecedence() {
    DigestInput now =
        new DigestInput(
            DEVICE_AGENT,
            Map.of("login", "admin", "pcmk_host_map", "a:1"),
            Map.of(),
            20_000,
            "3.2.0");
    OperationRecord record =
        start(
            "op-digest",
            NO_PARAMETERS,
            "op-secure-digest",
            LOGIN_HOSTS,
            "crm_feature_set",
            "3.16.0");
    assertEquals(ParameterChange.PRIVATE_ONLY, ParameterDigests.compareWithoutPrivate(record, now));
  }

  @Test
  void probesPromotionsAndMigrationsAreRepeatedByStart() {
    assertEquals("start", ParameterDigests.operationToRepeat(record("monitor", 0, Map.of())));
    assertEquals("start", ParameterDigests.operationToRepeat(record("promote", 0, Map.of())));
    assertEquals("start", ParameterDigests.operationToRepeat(record("migrate_from", 0, Map.of())));
    assertEquals(
        "monitor", ParameterDigests.operationToRepeat(record("monitor", 10_000, Map.of())));
    assertEquals("stop", ParameterDigests.operationToRepeat(record("stop", 0, Map.of())));
  }

  private static ParameterChange compare(OperationRecord record, Map<String, String> parameters) {
    return ParameterDigests.compare(
        record, new DigestInput(ADDRESS_AGENT, parameters, Map.of(), 20_000, null));
  }

  private static OperationRecord start(String... namesAndValues) {
    Map<String, String> attributes = new LinkedHashMap<>();
    for (int i = 0; i < namesAndValues.length; i += 2) {
      attributes.put(namesAndValues[i], namesAndValues[i + 1]);
    }
    return record("start", 0, attributes);
  }

  private static OperationRecord record(
      String operation, long intervalMs, Map<String, String> attributes) {
    String key = "address_" + operation + "_" + intervalMs;
    return new OperationRecord(
        key,
        key,
        TaskName.of(operation),
        intervalMs,
        5,
        0,
        0,
        0,
        "",
        0,
        0,
        "",
        null,
        null,
        attributes);
  }
}
