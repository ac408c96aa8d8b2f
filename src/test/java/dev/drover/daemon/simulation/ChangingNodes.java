package dev.drover.daemon.simulation;

import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.protocol.MessageCodec;
import dev.drover.protocol.OperatorRequest;
import dev.drover.state.LogEntry;
import dev.drover.transport.peer.NodeList;
import dev.drover.transport.peer.PeerRole;
import dev.drover.transport.peer.SiteConfiguration.Member;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Changes nodes as an operator does, and knows the latest committed list of them. */
public final class ChangingNodes {
  private static final int MAX_ATTEMPTS = 5;
  private static final int LIST_ENTRY =
      MessageCodec.encode(new LogEntry.NodeListChange(0, null, "", 0))[0];

  private final SimulatedCluster cluster;
  private final Map<String, Integer> removals = new HashMap<>();
  private NodeList list;
  private int addressCount;

  ChangingNodes(SimulatedCluster cluster, Setup setup) {
    this.cluster = cluster;
    this.list = setup.site(setup.memberNames().get(0), Path.of("/")).nodeList();
  }

  public NodeList list() {
    return list;
  }

  /** Returns to an earlier list, because the later ones are lost. */
  void returnTo(NodeList earlier) {
    list = earlier;
  }

  /** Counts how often a node was removed. A replacement under the same name does not count. */
  int countRemovals(String name) {
    return removals.getOrDefault(name, 0);
  }

  boolean isListed(SimulatedMachine machine) {
    return list.roleOf(machine.name) != null;
  }

  List<String> memberNames() {
    return list.members().stream().filter(member -> !member.isWitness()).map(Member::name).toList();
  }

  List<String> voterNames() {
    return list.members().stream().map(Member::name).toList();
  }

  boolean isPair() {
    return list.intendedVoters(cluster.raft::hasLatestLog) == 2
        && list.members().stream()
            .noneMatch(member ->
                member.isWitness()
                    && (!list.isChanging(member.name())
                        || cluster.raft.hasLatestLog(member.name())));
  }

  /** Checks that a removed node runs nothing, and installs a node that the cluster waits for. */
  void committed(byte[] entry) {
    if (entry[0] != LIST_ENTRY) {
      return;
    }
    LogEntry.NodeListChange change;
    try {
      change = (LogEntry.NodeListChange) MessageCodec.decodeEntry(entry);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    NodeList next = change.nodes();
    if (change.expectedVersion() != list.version()) {
      return;
    }
    for (String name : list.names()) {
      for (String service : next.keeps(name, list) ? List.<String>of() : cluster.setup.services()) {
        if (cluster.machine(name).services.state(service).isActive()) {
          cluster.violate(
              Violation.Guarantee.ACTIVE_ONCE,
              name + " is removed while " + service + " is active there");
        }
      }
    }
    list.names().stream()
        .filter(next::wasRemoved)
        .forEach(name -> removals.merge(name, 1, Integer::sum));
    list.names().stream().filter(name -> !next.keeps(name, list)).forEach(cluster.history::removed);
    list = next;
    cluster.progress.disturbed();
    NodeList.Change running = next.change();
    if (running != null && running.phase() == NodeList.Phase.AWAITED) {
      cluster.time.after(
          cluster.time.random("installation", running.node()).between(500, 15_000),
          () -> install(running.node(), next));
    }
  }

  private void install(String name, NodeList awaited) {
    SimulatedMachine machine = cluster.machine(name);
    if (list.keeps(name, awaited)) {
      cluster.progress.disturbed();
      cluster.history.shutDown(name);
      machine.install(awaited);
      cluster.network.attach(machine);
      if (!cluster.faults.hasNoPowerSupply(name)) {
        machine.powerOn(Duration.ofSeconds(1));
      }
    }
  }

  /** Begins {@code add}, {@code remove}, {@code replace}, {@code readdress} or {@code cancel}. */
  public void change(String verb, String node) {
    String spare =
        Setup.SPARES.stream().filter(name -> list.roleOf(name) == null).findFirst().orElse(node);
    OperatorRequest request =
        switch (verb) {
          case "add" -> request(null, node);
          case "remove" -> request(node, null);
          case "replace" -> request(node, spare);
          case "readdress" -> request(node, node);
          case "cancel" -> new OperatorRequest.CancelNodeChange(false);
          default -> throw new IllegalArgumentException(verb);
        };
    send(request.encode(), 1);
  }

  private OperatorRequest request(@Nullable String leaving, @Nullable String arriving) {
    NodeList.NewNode node =
        arriving == null
            ? null
            : new NodeList.NewNode(
                arriving,
                cluster.machine(arriving).site.role() == PeerRole.WORKER
                    ? null
                    : cluster.setup.member(arriving, ++addressCount),
                cluster.time.millis());
    return new OperatorRequest.ChangeNodes(leaving, node, false, true);
  }

  private void send(OperatorRequest.Encoded request, int attempt) {
    boolean[] isAccepted = {false};
    memberNames().stream()
        .filter(name -> cluster.machine(name).isRunning())
        .findFirst()
        .ifPresent(member ->
            cluster.operator.send(
                member,
                request.verb(),
                request.arguments().values(),
                response -> {
                  cluster.log(
                      "operator",
                      request.verb()
                          + " exits with "
                          + response.exitCode()
                          + ": "
                          + response.text());
                  isAccepted[0] = response.exitCode() == CommandResponse.OK;
                }));
    cluster.time.after(
        Duration.ofSeconds(7),
        () -> {
          if (!isAccepted[0] && attempt < MAX_ATTEMPTS) {
            send(request, attempt + 1);
          }
        });
  }
}
