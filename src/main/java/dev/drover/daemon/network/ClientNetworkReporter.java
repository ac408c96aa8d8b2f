package dev.drover.daemon.network;

import dev.drover.daemon.command.agents.AgentToolForwarder.LeaderClient;
import dev.drover.daemon.core.NodeContext;
import dev.drover.daemon.core.ReplicatedState;
import dev.drover.daemon.membership.HostProbe;
import dev.drover.model.status.ClientNetworkReport;
import dev.drover.model.status.ClientNetworkReport.Loss;
import dev.drover.model.status.ClusterState;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Keeps this member's {@link ClientNetworkReport} up to date. It sets the attribute as an agent
 * would, which every leader understands. On the event loop only.
 */
public final class ClientNetworkReporter {
  /** A member without a vote does not see its accepted report in the replicated state. */
  private static final Duration REPEAT_INTERVAL = Duration.ofSeconds(10);

  private final NodeContext context;
  private final ReplicatedState replicatedState;
  private final ClientNetworkSensor sensor;
  private final Supplier<String> daemonStartId;
  private final Supplier<Set<String>> startedResources;
  private final LeaderClient leader;
  private String latest = "";
  private String accepted = "";
  private Instant repeatAt = Instant.MIN;
  private boolean isSending;

  /** Creates a reporter that has not started. */
  public ClientNetworkReporter(
      NodeContext context,
      ReplicatedState replicatedState,
      NetworkInterfaces interfaces,
      HostProbe hostProbe,
      Supplier<String> daemonStartId,
      Supplier<Set<String>> startedResources,
      LeaderClient leader) {
    this.context = context;
    this.replicatedState = replicatedState;
    this.sensor =
        new ClientNetworkSensor(interfaces, hostProbe, context.site().networkCheckAddresses());
    this.daemonStartId = daemonStartId;
    this.startedResources = startedResources;
    this.leader = leader;
  }

  /** Checks the network from now on. */
  public void start() {
    context.loop().repeat(ClientNetworkSensor.INTERVAL, this::check);
  }

  private void check() {
    ClusterState state = replicatedState.current().state();
    Instant now = context.monotonicClock().instant();
    Map<String, Loss> others = ClientNetworkReport.lossesIn(state.status());
    others.remove(context.node());
    ClientNetworkReport report =
        sensor.check(
            state.configuration(),
            startedResources.get(),
            others.values(),
            daemonStartId.get(),
            now);
    ClientNetworkReport.describeChange("this member", latest, report.text())
        .ifPresent(context.logger()::log);
    latest = report.text();
    String replicated =
        state
            .status()
            .findNode(context.node())
            .map(node -> node.attributes().get(ClientNetworkReport.ATTRIBUTE))
            .orElse("");
    boolean isMissing = !report.isStatedBy(replicated) && now.isAfter(repeatAt);
    if (!isSending && (isMissing || !report.isStatedBy(accepted))) {
      send(latest, now);
    }
  }

  /** A request that fails is not repeated as it was, because the age of its loss is outdated. */
  private void send(String text, Instant now) {
    Map<String, String> request = new HashMap<>();
    request.put("do", text.isEmpty() ? "delete" : "set");
    request.put("scope", "transient");
    request.put("node", context.node());
    request.put("name", ClientNetworkReport.ATTRIBUTE);
    if (!text.isEmpty()) {
      request.put("value", text);
    }
    isSending = true;
    leader.send(
        request,
        response -> {
          isSending = false;
          if (response.succeeded()) {
            accepted = text;
            repeatAt = now.plus(REPEAT_INTERVAL);
          }
        });
  }
}
