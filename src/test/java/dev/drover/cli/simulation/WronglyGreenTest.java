package dev.drover.cli.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.cli.starter.CommandResult;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that simulations and checks do not pass clusters which would fail. */
class WronglyGreenTest {
  private static final String POWER =
      "{primitive: power, agent: \"stonith:fence_apc\", parameters: {pcmk_host_list: a b}}";
  private static final String ADDRESS =
      "{primitive: address, agent: \"ocf:heartbeat:IPaddr2\", parameters: {ip: 192.0.2.10}}";
  private static final String PROXY =
      """
      {nodes: [a, b], witnesses: [w],
       resources: [{clone: proxies, of: {primitive: proxy, agent: "systemd:haproxy"}}, %s, %s],
       constraints: [{colocate: address, with: proxies, score: INFINITY}]}
      """
          .formatted(ADDRESS, POWER)
          .replace("\n", "");

  @TempDir private Path folder;

  private CommandResult run(String command, String text) throws IOException {
    return CommandResult.run(command, Files.writeString(folder.resolve("input.yaml"), text));
  }

  private CommandResult explore(String options, String text) throws IOException {
    return CommandResult.run(
        "explore" + options,
        "--output-dir",
        folder.resolve("out"),
        Files.writeString(folder.resolve("cluster.yaml"), text));
  }

  @Test
  void exploreFailsIfItIsIncompleteOrAServiceAvoidablyStaysDown() throws IOException {
    explore("", PROXY).expect(0);

    assertThat(explore(" --max-sequences 3", PROXY).expect(1)).contains("INCOMPLETE");
    assertThat(explore("", PROXY.replace("list: a b", "list: b")).expect(1))
        .contains("FAILED: a service stays down");
  }

  @Test
  void exploreWaitsForTheGrowingStartupTimeOfACheck() throws IOException {
    String cluster =
        """
        nodes: [a, b]
        witnesses: [w]
        resources:
          - {primitive: web, agent: "systemd:web", checks: {up: {http: "http://127.0.0.1/"}}}
          - %s
        """
            .formatted(POWER);

    assertThat(explore("", cluster).expect(0))
        .containsPattern("check up of web fails on a +web: moves to b");
  }

  @Test
  void exploreAdvisesAPowerSwitchForASignerWhoseStorageIsFenced() throws IOException {
    String cluster =
        """
        nodes: [a, b]
        witnesses: [w]
        resources:
          - {primitive: signer, agent: "systemd:signer", options: {x-drover-handover-margin: 5s}}
          - clone: followers
            of:
              primitive: follower
              agent: systemd:follower
              checks: {block: {http: "http://127.0.0.1:26657/status", block-time: cometbft}}
          - {primitive: disks, agent: "stonith:fence_scsi", parameters: {pcmk_host_list: "a,b"}}
        """;

    assertThat(explore("", cluster).expect(1))
        .contains("add a fencing device that cuts the power")
        .doesNotContain("enable fencing, with a device for each node");
  }

  @Test
  void addressIsDownWhileItsProxyIsDead() throws IOException {
    String scenario =
        """
        scenario: proxy
        cluster: %s
        steps:
          - when: [{time-passes: 20s}]
            then: [{runs: address, on: a}]
          - when: [{dies: {resource: proxy, on: a}}, {time-passes: 30s}]
            then: [{runs: address, on: a}]
        """
            .formatted(PROXY);

    assertThat(run("simulate --timeline", scenario).expect(0))
        .containsPattern("Downtime: .*address [1-9]\\d* s");
    assertThat(explore("", PROXY).expect(0)).containsPattern("address: impaired, [1-9]\\d* s");
  }

  @Test
  void addressStaysDownIfNobodyNoticesTheDeathOfItsProxy() throws IOException {
    String unmonitored = proxyWith("operations: {monitor: {interval: 10s, enabled: false}}");

    assertThat(explore("", unmonitored).expect(1))
        .contains("STAYS DOWN: address", "no monitor notices that proxy has died")
        .contains("give proxy a monitor");
  }

  @Test
  void addressKeepsFailingWithTheCheckOfItsProxy() throws IOException {
    String check = "checks: {up: {tcp: \"127.0.0.1:80\", startup: 10s}}";

    assertThat(explore("", proxyWith(check)).expect(0))
        .contains("Stays down, unavoidably: proxies, address");
    assertThat(
            explore("", proxyWith(check + ", options: {migration-threshold: INFINITY}")).expect(1))
        .contains("STAYS DOWN: address", "give proxy a `migration-threshold`");
  }

  private static String proxyWith(String settings) {
    return PROXY.replace("haproxy\"", "haproxy\", " + settings);
  }

  @Test
  void fenceOfStorageLeavesAServiceWithoutADiskRunning() throws IOException {
    String scenario =
        """
        scenario: storage
        cluster:
          nodes: [a, b, c]
          witnesses: []
          resources:
            - {primitive: web, agent: "systemd:web"}
            - {primitive: disks, agent: "stonith:fence_mpath", options: {provides: unfencing}, parameters: {pcmk_host_list: "a,b,c"}}
          constraints: [{locate: web, on: c, score: 10}]
        steps:
          - then: [{runs: web, on: c}]
          - when: [{stops-answering: c}, {time-passes: 1min}]
            then: [{never-active-twice: web}]
        """;

    assertThat(run("test", scenario).expect(1)).containsPattern("web runs on [ab] and c");
  }

  @Test
  void addressThatOnlyWaitsForAPromotionIsExplained() throws IOException {
    String cluster =
        """
        nodes: {a: {reports: {master-db: 5}}, b: {reports: {master-db: 10}}}
        witnesses: [w]
        resources:
          - %s
          - {clone: db-clone, options: {promotable: true}, of: {primitive: db, agent: "ocf:pacemaker:Stateful"}}
          - %s
        constraints: [{order: [promote db-clone, start address]}]
        """
            .formatted(ADDRESS, POWER);

    assertThat(run("cluster verify --strict", cluster).expect(1))
        .contains("address-not-colocated", "with Promoted db-clone");
    assertThat(run("why address", cluster).expect(0))
        .containsIgnoringCase("nothing ties address to the promoted instance of db-clone");
  }
}
