package dev.drover.scheduler;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.format.InputException;
import dev.drover.format.yaml.ClusterFileReader;
import dev.drover.model.plan.Examination;
import dev.drover.model.plan.ExaminationResult.Defect;
import dev.drover.model.plan.ExaminationResult.MissingFile;
import dev.drover.model.status.ClusterState;
import dev.drover.scheduler.ExaminationPlanner.NodePlan;
import dev.drover.state.StatusDraft;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests which idle resources excuse a missing file or interface. */
class AbsentProvidersTest {
  private static String findProvider(String members, Defect defect) throws InputException {
    ClusterState state =
        ClusterFileReader.read(
            "{nodes: [a], resources: [{group: all, members: [%s]}]}".formatted(members),
            "cluster.yaml");
    StatusDraft status = new StatusDraft(state);
    status.node("a").markOnline();
    NodePlan plan =
        new ExaminationPlanner(state, Instant.EPOCH)
            .plan(status.toState().status().findNode("a").orElseThrow(), List.of(), 100);
    Examination last =
        plan.examinations().stream()
            .filter(each -> each.subject().resource().equals("user"))
            .reduce((earlier, later) -> later)
            .orElseThrow();
    return plan.providers().findFor(last, defect);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          systemd:wg-quick@wg0         | ''                                | wg0    | true  | true  | net
          systemd:wg-quick@wg0.service | ''                                | wg0    | true  | true  | net
          systemd:wg-quick@wg0         | ''                                | wg0    | true  | false | ''
          systemd:wg-quick@wg01        | ''                                | wg0    | true  | true  | ''
          systemd:wg-quick@wg0         | ''                                | tun0   | true  | true  | ''
          systemd:wg-quick@wg0         | ''                                | ''     | true  | true  | net
          systemd:wg-quick@wg0         | ''                                | ''     | false | true  | ''
          systemd:openvpn@office       | ''                                | tun0   | true  | true  | net
          systemd:openvpn@office       | ''                                | tun0   | false | true  | ''
          systemd:openvpn@office       | ''                                | eth1   | true  | true  | ''
          ocf:heartbeat:iface-vlan     | vlan_interface: eth1, vlan_id: 7  | eth1.7 | true  | true  | net
          ocf:heartbeat:iface-vlan     | vlan_interface: eth1, vlan_id: 7  | eth1   | true  | true  | ''
          ocf:heartbeat:iface-bridge   | bridge_name: br0                  | br0    | true  | true  | net
          """)
  void networkExcusesOnlyItsOwnInterface(
      String agent,
      String parameters,
      String nic,
      boolean startsFirst,
      boolean lacksInterface,
      String expected)
      throws InputException {
    String network = "{primitive: net, agent: '%s', parameters: {%s}}".formatted(agent, parameters);
    String address =
        "{primitive: user, agent: 'ocf:heartbeat:IPaddr2', parameters: {ip: 192.0.2.1, nic: '%s'}}"
            .formatted(nic);
    String members = startsFirst ? network + ", " + address : address + ", " + network;
    assertThat(findProvider(members, new Defect("", List.of(), lacksInterface, false)))
        .isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({
    "/srv/a/key, a",
    "/etc/link>/srv/a/key, a",
    "/srv/a/key /srv/b/key, a",
    "/srv/a/key /etc/key, ''",
    "/etc/key /srv/a/key, ''"
  })
  void everyMissingFileNeedsADisk(String files, String expected) throws InputException {
    List<MissingFile> missing =
        Stream.of(files.split(" ", -1))
            .map(file -> new MissingFile(List.of(file.split(">", -1))))
            .toList();
    String members =
        "{primitive: a, agent: 'systemd:srv-a.mount'}, {primitive: b, agent: 'systemd:srv-b.mount'}, {primitive: user, agent: 'systemd:web'}";
    assertThat(findProvider(members, new Defect("", missing, false))).isEqualTo(expected);
  }
}
