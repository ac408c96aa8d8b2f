package dev.drover.daemon.metrics;

import dev.drover.analysis.observation.NodeCondition;
import dev.drover.daemon.command.surveys.ClusterObserver.UndecidedObservation;
import dev.drover.daemon.core.NodeContext;
import dev.drover.format.report.JsonObjectWriter;
import dev.drover.model.Role;
import dev.drover.transport.http.HttpServer;
import dev.drover.transport.http.HttpServer.Response;
import dev.drover.transport.peer.Address;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Answers {@code /health}, {@code /metrics} and the role checks of a daemon. On the thread of its
 * server only.
 */
public final class MonitoringServer {
  /** More than most decisions take, and less than monitoring programs wait. */
  private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(2);

  private static final Pattern ROLE_CHECK = Pattern.compile("/resources/([^/]+)/(active|promoted)");
  private static final int OK = 200;
  private static final int UNAVAILABLE = 503;

  private final NodeContext context;
  private final Supplier<NodeCondition> condition;
  private final EventLoopQuery<NodeHealth> health;
  private final @Nullable EventLoopQuery<UndecidedObservation> observation;

  /** Answers that are younger than this are sent again, so that no program can slow the daemon. */
  private static final Duration MAX_AGE = Duration.ofSeconds(1);

  /** Created by the first request, because a daemon should start quickly. */
  private @Nullable NodeMetrics nodeMetrics;

  private @Nullable Response lastMetrics;
  private Instant lastMetricsTime = Instant.MIN;

  private MonitoringServer(
      NodeContext context,
      Supplier<NodeCondition> condition,
      Supplier<NodeHealth> health,
      @Nullable Supplier<UndecidedObservation> observation) {
    this.context = context;
    this.condition = condition;
    this.health = new EventLoopQuery<>(context.loop(), health, RESPONSE_TIMEOUT);
    this.observation =
        observation == null
            ? null
            : new EventLoopQuery<>(context.loop(), observation, RESPONSE_TIMEOUT);
  }

  /**
   * Starts to answer at the address in the site file. If that is not possible, the daemon works
   * without.
   *
   * @param health returns the node's health on the event loop
   * @param observation returns on the event loop what the node knows of the cluster; null if it has
   *     no copy of the cluster's state
   * @return stops the server
   */
  public static AutoCloseable start(
      NodeContext context,
      Supplier<NodeCondition> condition,
      Supplier<NodeHealth> health,
      @Nullable Supplier<UndecidedObservation> observation) {
    Address address = context.site().metricsAddress();
    if (address == null) {
      return () -> {};
    }
    MonitoringServer server = new MonitoringServer(context, condition, health, observation);
    try {
      return new HttpServer(
          new InetSocketAddress(address.host(), address.port()),
          server::answer,
          context.logger()::logInternalError);
    } catch (IOException e) {
      context
          .logger()
          .warn(
              "metrics are disabled, because `%s` cannot be used: %s; hint: set `metrics` in the site file to another address, or to `off`"
                  .formatted(address, e.getMessage()));
      return () -> {};
    }
  }

  private Response answer(String path) {
    Matcher check = ROLE_CHECK.matcher(path);
    if (check.matches()) {
      Optional<Role> role = health.read().flatMap(node -> node.servedRole(check.group(1)));
      return role.filter(found -> found == Role.PROMOTED || path.endsWith("/active")).isPresent()
          ? Response.ofText(OK, "yes")
          : Response.ofText(UNAVAILABLE, "no");
    }
    return switch (path) {
      case "/health" -> health();
      case "/metrics" -> metrics();
      default ->
          Response.ofText(404, "expected /health, /metrics or /resources/NAME/active|promoted");
    };
  }

  private Response health() {
    Optional<NodeHealth> current = health.read();
    boolean isGood = current.filter(NodeHealth::isGood).isPresent();
    String text =
        JsonObjectWriter.toJsonWithInlineLists(json -> {
          json.writeText("status", isGood ? "ok" : "failing");
          json.writeText("node", context.node());
          json.writeText("role", context.site().role().text());
          json.writeBoolean("responds", current.isPresent());
          if (current.isPresent()) {
            write(current.get(), json);
          }
        });
    return new Response(isGood ? OK : UNAVAILABLE, "application/json", text);
  }

  private static void write(NodeHealth current, JsonObjectWriter json) throws IOException {
    Boolean hasQuorum = current.hasQuorum();
    if (hasQuorum != null) {
      json.writeBoolean("quorum", hasQuorum);
    }
    json.writeText("leader", current.leader());
    Instant lastDecision = current.lastDecision();
    json.writeText(
        "lastDecision",
        lastDecision == null ? null : lastDecision.truncatedTo(ChronoUnit.SECONDS).toString());
  }

  private Response metrics() {
    Instant now = context.monotonicClock().instant();
    if (lastMetrics == null || !now.isBefore(lastMetricsTime.plus(MAX_AGE))) {
      lastMetrics = measure();
      lastMetricsTime = now;
    }
    return lastMetrics;
  }

  private Response measure() {
    if (nodeMetrics == null) {
      nodeMetrics = new NodeMetrics(context, condition, observation != null);
    }
    Optional<NodeHealth> current = health.read();
    String text =
        nodeMetrics.scrape(
            current,
            current.isEmpty() || observation == null ? Optional.empty() : observation.read());
    return new Response(OK, NodeMetrics.CONTENT_TYPE, text);
  }
}
