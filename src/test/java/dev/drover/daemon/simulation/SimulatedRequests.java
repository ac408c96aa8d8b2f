package dev.drover.daemon.simulation;

import dev.drover.executor.AgentCall;
import dev.drover.executor.AgentResult;
import dev.drover.executor.ResourceAgent;
import dev.drover.executor.check.RequestAgent;
import dev.drover.model.config.BlockTimeFormat;
import dev.drover.model.config.CheckConfig;
import dev.drover.model.config.ClientEndpoint;
import dev.drover.model.status.OcfExitCode;
import dev.drover.model.status.OperationResult;
import dev.drover.model.task.Task;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Answers the health checks and role commands of one machine from the true state of its services.
 */
public final class SimulatedRequests {
  public static final String CHECKS =
      ", checks: {height: {http: \"http://192.0.2.1/\", value: /result, attribute: block-height,"
          + " advances-within: 10s, interval: 2s, startup: 4s, failures: 2}}";

  /** The address of the key that the simulated validator has, without the prefix of its chain. */
  public static final String VALIDATOR_DIGITS = "2f48b49ca5e8990fddea4d901dc22cd993322ee8";

  static final String ROLES =
      "agent: \"systemd:db\", roles: {promote: promote, demote: demote, query: monitor},";

  /** The value that checks find. */
  public LongSupplier height;

  /** Whether checks fail although their services run. */
  public boolean isRefusing;

  /** The services whose checks fail although they run. */
  public final Set<String> refusingServices = new HashSet<>();

  /** Likewise, single checks, as {@code SERVICE CHECK}. */
  public final Set<String> refusedChecks = new HashSet<>();

  /** The names of the checks of this node that fail. */
  public final Set<String> failingNodeChecks = new HashSet<>();

  /** The height at which each stalled service stays, also after a restart. */
  public final Map<String, Long> stalledHeights = new HashMap<>();

  /** The heights that do not follow the chain, by {@code SERVICE CHECK}. */
  public final Map<String, LongSupplier> ownHeights = new HashMap<>();

  /** What happens once, just before the next check of a service is answered. */
  public final Map<String, Runnable> beforeNextCheck = new HashMap<>();

  /** Whether a follower on this machine loads the validator's key. */
  public boolean followerHasKey;

  /** Whether the signer on this machine loads another key. */
  public boolean signerLacksKey;

  /** Whether a client with the validator's key runs here that no agent stops. */
  public boolean hasStrayClient;

  /** How long a request for the key is on its way to the client. */
  public Duration keyDelay = Duration.ZERO;

  /** Whether a firewall keeps other machines from the services on this one. */
  public boolean dropsClients;

  /** Whether the services here accept connections at the address of their clients. */
  public boolean listensForClients = true;

  /** Whether they answer their clients with an error. */
  public boolean deniesPages;

  /** Whether this machine is too busy to ask the services of others. */
  public boolean neverEndsRequestsAsClient;

  /** How often checks have asked a service. */
  public int readCount;

  private final SimulatedServices services;
  private final SimulatedChain chain;
  private final SimulatedCluster cluster;
  private final String machine;

  private final @Nullable GivenFile file;

  SimulatedRequests(SimulatedServices services, SimulatedCluster cluster, String machine) {
    this.services = services;
    this.chain = cluster.chain;
    this.cluster = cluster;
    this.machine = machine;
    this.file = cluster.setup.file();
    this.height =
        file == null
            ? () -> 5000 + cluster.time.millis() / 1000
            : () -> cluster.chain.heightOn(machine);
  }

  /** Returns a step in which {@code web} hangs, at about the time of other faults. */
  static Step hang(long seed, long burstStart) {
    long delay = new SplittableRandom(seed * 31 + burstStart).nextLong(10_000);
    return StepGenerator.exact(burstStart + delay, Step.Kind.KILL_SERVICE, "n1", "web", 0);
  }

  ResourceAgent.RunningCall run(
      DaemonProcess daemon, AgentCall call, Consumer<AgentResult> whenEnded) {
    if (!call.agent().equals(RequestAgent.ID)) {
      // A unit is just active, whatever its role.
      boolean isUnit = call.agent().standard().equals("systemd");
      return services.run(
          daemon,
          call,
          result -> whenEnded.accept(isUnit && isPromoted(result) ? output("") : result));
    }
    if (call.resource().endsWith("/key-file")) {
      // A follower that has the key has loaded it from another file.
      return ResourceAgent.completeWithoutRunning(output(""), whenEnded);
    }
    if (call.resource().contains("/loaded-key/")) {

      cluster.time.after(keyDelay, () -> whenEnded.accept(reportKey()));
      return () -> {};
    }
    if (call.resource().contains("/" + ClientEndpoint.CHECK_NAME + "/")) {
      if (neverEndsRequestsAsClient) {
        return () -> {};
      }
      return ResourceAgent.completeWithoutRunning(
          reaches(
                  ClusterFile.serviceOf(call.resource().replaceFirst("/.*", "")),
                  call.parameters().containsKey("http"))
              ? output("")
              : AgentResult.error("Connection timed out", Duration.ZERO),
          whenEnded);
    }
    if (call.task() == Task.STATUS) {
      String service = ClusterFile.serviceOf(call.resource().replaceFirst("/.*", ""));
      Optional.ofNullable(beforeNextCheck.remove(service)).ifPresent(Runnable::run);
      if (file != null && file.isNodeCheck(service)) {
        return ResourceAgent.completeWithoutRunning(checkNode(call), whenEnded);
      }
      readCount++;
      boolean answers =
          !isRefusing
              && !refusingServices.contains(service)
              && !refusedChecks.contains(service + " " + checkNameOf(call))
              && services.state(service) != SimulatedServices.State.BROKEN;
      return ResourceAgent.completeWithoutRunning(
          answers
              ? output(respond(service, new CheckConfig(checkNameOf(call), call.parameters())))
              : AgentResult.error("Connection refused", Duration.ZERO),
          whenEnded);
    }
    String text = call.parameters().get("command");
    AgentCall command =
        call.followUp(file == null ? Task.find(text) : file.taskOf(text), Duration.ZERO);
    return services.run(
        daemon,
        command,
        result ->
            whenEnded.accept(
                AgentResult.isRunning(result.operationResult())
                    ? output(isPromoted(result) ? "promoted" : "unpromoted")
                    : result));
  }

  /** Answers for both ICON and CometBFT, at the port that the signer and its follower share. */
  private AgentResult reportKey() {
    boolean isSigning = cluster.machine(machine).signer.canSign();
    boolean isFollowing =
        Objects.requireNonNull(file).chainServices().stream()
            .anyMatch(service -> services.state(service).isActive());
    if (isRefusing || !(isSigning || isFollowing || hasStrayClient)) {
      return AgentResult.error("Connection refused", Duration.ZERO);
    }
    boolean hasKey = hasStrayClient || (isSigning ? !signerLacksKey : followerHasKey);
    String digits = hasKey ? VALIDATOR_DIGITS : "f".repeat(40);
    return output(
        """
        {"setting": {"address": "hx%s"}, "result": {"validator_info": {"address": "%s"}}}
        """
            .formatted(digits, digits.toUpperCase(Locale.ROOT)));
  }

  private static String checkNameOf(AgentCall call) {
    return call.resource().replaceFirst(".*/", "");
  }

  private AgentResult checkNode(AgentCall call) {
    if (failingNodeChecks.contains(checkNameOf(call))) {
      return AgentResult.error("the node is unhealthy", Duration.ZERO);
    }
    // A healthy node has no lag, and nothing waits there.
    return output("0");
  }

  /** Returns a response that has the height or the block time where a check looks for it. */
  private String respond(String service, CheckConfig check) {
    if (check.onlyReports()) {
      // A healthy database has no lag, and nothing waits there.
      return Long.toString(
          ownHeights.getOrDefault(service + " " + check.name(), () -> 0).getAsLong());
    }
    LongSupplier source = ownHeights.getOrDefault(service + " " + check.name(), height);
    long value = stalledHeights.getOrDefault(service, source.getAsLong());
    String json =
        check
            .blockTimeFormat()
            .map(format -> toJson(chain.timeOf(value), format, check))
            .orElse("\"0x" + Long.toHexString(value) + "\"");
    String[] keys = Objects.requireNonNullElse(check.valuePointer(), "/result").split("/", -1);
    for (int index = keys.length - 1; index > 0; index--) {
      json = "{\"" + keys[index] + "\": " + json + "}";
    }
    return json;
  }

  private static String toJson(Instant time, BlockTimeFormat format, CheckConfig check) {
    return switch (format) {
      case ICON -> Long.toString(ChronoUnit.MICROS.between(Instant.EPOCH, time));
      case COMETBFT -> "\"" + time + "\"";
      case ETHEREUM ->
          "\"" + Duration.between(check.genesisTime(), time).dividedBy(check.slotLength()) + "\"";
    };
  }

  private static boolean isPromoted(AgentResult result) {
    return result.operationResult().exitCode() == OcfExitCode.PROMOTED;
  }

  private static AgentResult output(String text) {
    return new AgentResult(OperationResult.exited(0), text, Duration.ZERO);
  }

  /** Whether this machine gets an answer from any machine on which a service runs. */
  private boolean reaches(String service, boolean asksForPage) {
    return cluster.setup.nodeNames().stream()
        .map(node -> cluster.machine(node).services)
        .filter(host -> host.state(service) == SimulatedServices.State.STARTED)
        .map(host -> host.requests)
        .filter(host -> !(asksForPage && host.deniesPages))
        .anyMatch(host -> host.listensForClients && (host == this || !host.dropsClients));
  }
}
