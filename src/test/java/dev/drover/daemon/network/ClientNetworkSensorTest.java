package dev.drover.daemon.network;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.change.ConfigurationTextReader;
import dev.drover.daemon.membership.HostProbe.Result;
import dev.drover.model.config.Configuration;
import dev.drover.model.status.ClientNetworkReport;
import dev.drover.model.status.ClientNetworkReport.Loss;
import dev.drover.transport.peer.Address;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ClientNetworkSensorTest implements NetworkInterfaces {
  private static final String SERVICE = "192.0.2.10";
  private static final String ROUTER = "192.0.2.254";
  private static final String OTHER_ROUTER = "192.0.2.253";
  private static final Loss SILENCE = new Loss("silence", 2000, "");
  private static final Loss CABLE = new Loss("cable", 2000, "eth0");

  private final Map<String, String> routes = new HashMap<>(Map.of(SERVICE, "eth0", ROUTER, "eth1"));
  private final Map<String, Carrier> carriers = new HashMap<>();
  private final Map<String, String> sourceAddresses =
      new HashMap<>(Map.of("eth0", "192.0.2.1", "eth1", "192.0.2.129"));
  private final Set<String> started = new HashSet<>();
  private final Set<String> silent = new HashSet<>();
  private final List<String> probed = new ArrayList<>();
  private Configuration configuration = withAddress("parameters: {ip: 192.0.2.10}");
  private ClientNetworkSensor sensor = sensorWith();
  private Instant now = Instant.EPOCH;

  @Override
  public CompletableFuture<Optional<Exit>> findInterfaceTo(String host) {
    return CompletableFuture.completedFuture(
        Optional.ofNullable(routes.get(host))
            .map(name -> new Exit(name, sourceAddresses.getOrDefault(name, ""))));
  }

  @Override
  public Carrier carrierOf(String name) {
    return carriers.getOrDefault(name, Carrier.PRESENT);
  }

  private static Configuration withAddress(String settings) {
    String text =
        "nodes: [n1, n2]\nresources: [{primitive: address, agent: 'ocf:heartbeat:IPaddr2', %s}]";
    return ConfigurationTextReader.read("cluster.yaml", text.formatted(settings), mistake -> {});
  }

  private ClientNetworkSensor sensorWith(String... reach) {
    return new ClientNetworkSensor(
        this,
        (address, timeout) -> {
          probed.add(address.host());
          return CompletableFuture.completedFuture(
              silent.contains(address.host()) ? Result.NO_ANSWER : Result.REFUSED);
        },
        Stream.of(reach).map(host -> new Address(host, 7)).toList());
  }

  /** Returns the last of several reports, as the leader reads it. */
  private ClientNetworkReport check(int times, Loss... others) {
    String text = "";
    for (int i = 0; i < times; i++) {
      now = now.plus(ClientNetworkSensor.INTERVAL);
      text = sensor.check(configuration, started, List.of(others), "daemon", now).text();
    }
    return ClientNetworkReport.parse(text);
  }

  private Optional<String> evidenceAfter(int checks) {
    return Optional.ofNullable(check(checks).loss()).map(Loss::evidence);
  }

  @Test
  void carrierOfAServiceAddressNeedsNoProbe() {
    check(10);
    carriers.put("eth0", Carrier.MISSING);

    assertThat(evidenceAfter(3)).isEmpty();
    assertThat(evidenceAfter(1)).contains("its interface eth0 has no carrier");
    assertThat(probed).isEmpty();
  }

  @Test
  void lossOutlastsTheRouteOfItsInterface() {
    check(10);
    carriers.put("eth0", Carrier.MISSING);
    routes.put(SERVICE, "eth1");

    assertThat(evidenceAfter(200)).contains("its interface eth0 has no carrier");
  }

  @Test
  void lossEndsWhenTheAddressMovesToAnotherInterface() {
    check(10);
    carriers.put("eth0", Carrier.MISSING);
    assertThat(evidenceAfter(10)).isPresent();

    routes.put(SERVICE, "eth2");
    sourceAddresses.put("eth2", sourceAddresses.remove("eth0"));

    assertThat(evidenceAfter(61)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"", ", nic: eth0"})
  void interfaceThatNeverHadACarrierCountsOnlyUnderARunningAddress(String nic) {
    configuration = withAddress("parameters: {ip: 192.0.2.10%s}".formatted(nic));
    carriers.put("eth0", Carrier.MISSING);
    assertThat(check(10, CABLE).text()).isEmpty();

    started.add("address");
    assertThat(evidenceAfter(10)).contains("its interface eth0 has no carrier");

    started.clear();
    assertThat(evidenceAfter(10)).contains("its interface eth0 has no carrier");
  }

  @Test
  void namedInterfaceCountsInsteadOfTheRoute() {
    configuration = withAddress("parameters: {ip: 192.0.2.10, nic: bond0}");
    carriers.put("eth0", Carrier.MISSING);
    assertThat(evidenceAfter(10)).isEmpty();

    carriers.put("bond0", Carrier.MISSING);
    assertThat(evidenceAfter(10)).contains("its interface bond0 has no carrier");
  }

  @Test
  void disabledAddressDoesNotCount() {
    configuration = withAddress("parameters: {ip: 192.0.2.10}, options: {target-role: Stopped}");
    routes.put(SERVICE, "unused");
    carriers.put("unused", Carrier.MISSING);

    assertThat(evidenceAfter(10)).isEmpty();
  }

  @Test
  void wrongReachAddressProvesNothingEvenWithoutACarrier() {
    silent.add(ROUTER);
    sensor = sensorWith(ROUTER);
    check(10);
    carriers.put("eth1", Carrier.MISSING);

    assertThat(evidenceAfter(100)).isEmpty();
  }

  @Test
  void oneAnsweringReachAddressIsEnough() {
    sensor = sensorWith(OTHER_ROUTER, ROUTER);
    check(10);
    silent.add(ROUTER);
    assertThat(evidenceAfter(100)).isEmpty();

    silent.add(OTHER_ROUTER);
    assertThat(evidenceAfter(6)).contains("its `reach` addresses no longer answer");
  }

  @Test
  void idleMemberProbesOnceASecondAndReportsNothing() {
    sensor = sensorWith(ROUTER);

    assertThat(check(20).text()).isEmpty();
    assertThat(probed).hasSize(10).containsOnly(ROUTER);
  }

  @Test
  void memberWithoutReachConfirmsOnlyACarrier() {
    check(10);

    assertThat(check(10, SILENCE, CABLE).kept()).containsExactly("cable");
  }

  @Test
  void confirmationNeedsAnAnswerAfterTheLoss() {
    sensor = sensorWith(ROUTER);
    check(10);

    assertThat(check(1, SILENCE).kept()).isEmpty();
    assertThat(check(1, SILENCE).kept()).containsExactly("silence");
  }

  @Test
  void interruptionEndsAConfirmationForGood() {
    check(10);
    check(1, CABLE);
    carriers.put("eth0", Carrier.MISSING);
    assertThat(check(2, CABLE).text()).isEmpty();

    carriers.clear();
    ClientNetworkReport report = check(100, CABLE);
    assertThat(report.kept()).isEmpty();
    assertThat(report.regained()).containsExactly("cable");
  }
}
