package dev.drover.cli.console;

import static dev.drover.transport.peer.OperatorRole.OPERATE;
import static dev.drover.transport.peer.OperatorRole.READ;

import dev.drover.cli.common.SiteOption;
import dev.drover.cli.console.OperationPreviews.Applied;
import dev.drover.cli.console.OperationPreviews.Outcome;
import dev.drover.cli.console.OperationPreviews.Preview;
import dev.drover.cli.console.Route.Parameters;
import dev.drover.cli.simulation.LiveSimulation;
import dev.drover.client.CommandClient;
import dev.drover.format.DaemonThreads;
import dev.drover.format.InputException;
import dev.drover.format.PackagedText;
import dev.drover.format.ShellCommand;
import dev.drover.format.report.JsonObjectWriter;
import dev.drover.format.report.SubjectExplanationReport.ReportForm;
import dev.drover.protocol.OperatorRequest.ExplainSubject;
import dev.drover.protocol.OperatorRequest.VerifyConfiguration;
import dev.drover.simulator.exploration.Explorer;
import dev.drover.simulator.page.SimulationPage;
import dev.drover.simulator.report.ExplorationJson;
import dev.drover.transport.http.HttpServer;
import dev.drover.transport.http.HttpServer.Response;
import dev.drover.transport.peer.OperatorRole;
import dev.drover.transport.peer.PeerIdentity;
import dev.drover.transport.peer.SiteConfiguration;
import dev.drover.transport.tls.TlsCredentials;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.InetSocketAddress;
import java.security.SecureRandom;
import java.security.cert.CertificateParsingException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Serves the console's page on the loopback address, and lists all requests that it can make. */
public final class Console implements AutoCloseable {
  private static final String HOST = "127.0.0.1";
  private static final int TOKEN_BYTES = 20;
  private static final int MAX_CONNECTIONS = 64;

  /** A browser also sends the cookies of all other programs on this machine. */
  private static final HttpServer.Limits HTTP_LIMITS =
      new HttpServer.Limits(MAX_CONNECTIONS, 4096, 32_768, Duration.ofMinutes(3));

  private static final Explorer.Limits EXPLORATION_LIMITS =
      new Explorer.Limits(1, 1000, Duration.ofSeconds(15), 1);

  private static final List<String> TIMELINE_FILES =
      List.of("explanation.js", "page.js", "page.css", "exploration.css");
  private static final List<String> OWN_FILES =
      List.of(
          "common.js",
          "console.css",
          "console.js",
          "details.js",
          "events.js",
          "history.css",
          "history.js",
          "icon.svg",
          "inspector.js",
          "notices.js",
          "operation.js",
          "outcomes.js",
          "overview.css",
          "overview.js",
          "services.js",
          "what-if.js");
  private static final Map<String, String> CONTENT_TYPES =
      Map.of(
          "html", "text/html", "css", "text/css", "js", "text/javascript", "svg", "image/svg+xml");

  private final String token = createToken();
  private final ExecutorService threads =
      new ThreadPoolExecutor(
          0,
          MAX_CONNECTIONS,
          1,
          TimeUnit.MINUTES,
          new SynchronousQueue<>(),
          DaemonThreads.named("console"));
  private final InstantSource monotonicClock = () -> Instant.EPOCH.plusNanos(System.nanoTime());
  private final String operator;
  private final String siteOption;
  private final OperatorRole role;
  private final ClusterConnection connection;
  private final StatusWatcher watcher;
  private final LiveSimulation simulation;
  private final ConsoleSwitchovers switchovers;
  private final OperationPreviews previews;
  private final DecisionHistory history;
  private final HttpServer server;

  /**
   * Starts to listen. The cluster need not be reachable yet.
   *
   * @param siteArguments what commands need to find the same cluster
   * @param port 0 for any free one
   * @param err receives warnings
   * @param onError receives internal errors
   */
  public Console(
      SiteOption site,
      List<String> siteArguments,
      int port,
      PrintWriter err,
      Consumer<Throwable> onError)
      throws IOException, InputException {
    CommandClient client = site.createClient();
    operator = client.site().node();
    siteOption = siteArguments.stream().map(ShellCommand::quote).collect(Collectors.joining(" "));
    role = readRole(client.site());
    connection = new ClusterConnection(client);
    watcher =
        new StatusWatcher(
            connection, monotonicClock, task -> DaemonThreads.start("console-status", task));
    simulation = new LiveSimulation(site, err);
    switchovers = new ConsoleSwitchovers(client, connection);
    var commands = new OperationCommands(client, connection, simulation, switchovers);
    previews = new OperationPreviews(commands);
    history = new DecisionHistory(client.site(), siteArguments, watcher);
    Router router = new Router(routes(), token, role);
    try {
      server =
          new HttpServer(
              new InetSocketAddress(HOST, port), HTTP_LIMITS, router::respond, threads, onError);
    } catch (IOException unavailable) {
      connection.close();
      throw new IOException(
          "cannot listen on %s:%d: %s%nhint: choose another port with `--port`"
              .formatted(HOST, port, unavailable.getMessage()),
          unavailable);
    }
  }

  private static String createToken() {
    byte[] random = new byte[TOKEN_BYTES];
    new SecureRandom().nextBytes(random);
    return HexFormat.of().formatHex(random);
  }

  private static OperatorRole readRole(SiteConfiguration site) throws IOException {
    try {
      return OperatorRole.of(PeerIdentity.of(TlsCredentials.read(site.tls()).certificate()).role())
          .orElseThrow(() ->
              new CertificateParsingException(
                  "found the certificate of a node, expected that of an operator"));
    } catch (CertificateParsingException invalid) {
      throw new IOException(site.tls().certificate() + ": " + invalid.getMessage(), invalid);
    }
  }

  /** Returns the address of the page, which contains the token. */
  public String address() {
    return "http://%s:%d/%s/".formatted(HOST, server.boundAddress().getPort(), token);
  }

  List<Route> routes() {
    ClusterDetails details = new ClusterDetails(connection);
    List<Route> routes =
        new ArrayList<>(
            List.of(
                file("", Console.class, "console.html"),
                new Route("GET", "api/status", READ, MAX_CONNECTIONS / 2, this::showStatus),
                new Route("GET", "api/why", READ, 2, this::explain),
                new Route("GET", "api/events", READ, 1, details::showEvents),
                new Route("GET", "api/node", READ, 1, details::showNode),
                new Route("GET", "api/resource", READ, 1, details::showResource),
                new Route("GET", "api/history", READ, 1, history::show),
                new Route("GET", "api/history/why", READ, 1, history::explain),
                new Route("GET", "api/verify", OPERATE, 1, this::verify),
                new Route("GET", "api/explore", OPERATE, 1, this::explore),
                new Route("GET", "api/switchovers", OPERATE, 1, switchovers::showAll),
                new Route("POST", "api/dismiss", OPERATE, 1, switchovers::dismiss),
                new Route("POST", "api/preview", OPERATE, 1, this::preview),
                new Route("POST", "api/confirm", OPERATE, 1, this::confirm)));
    OWN_FILES.forEach(name -> routes.add(file(name, Console.class, name)));
    TIMELINE_FILES.forEach(name -> routes.add(file(name, SimulationPage.class, name)));
    return routes;
  }

  private static Route file(String path, Class<?> owner, String name) {
    String type = CONTENT_TYPES.get(name.substring(name.lastIndexOf('.') + 1)) + "; charset=utf-8";
    return new Route(
        "GET",
        path,
        READ,
        MAX_CONNECTIONS,
        unused -> new Response(200, type, PackagedText.read(owner, name)));
  }

  /**
   * Leaves the status out if the page has this version of it. Its age is that at the time of the
   * request, because the page cannot know how long the response has taken.
   */
  private Response showStatus(Parameters parameters) throws IOException {
    Instant requested = monotonicClock.instant();
    StatusWatcher.Status status = watcher.current();
    boolean isKnown = Long.toString(status.version()).equals(parameters.find("version"));
    String text = isKnown ? null : status.json();
    StatusDocument document = text == null ? null : StatusDocument.read(text);
    return Route.object(json -> {
      json.writeText("operator", operator);
      json.writeText("siteOption", siteOption);
      json.writeText("role", role.toString());
      json.writeBoolean("canOperate", role.includes(OPERATE));
      json.writeNumber("version", status.version());
      json.writeNumber("ageMs", Duration.between(status.confirmedAt(), requested).toMillis());
      json.writeText("error", status.error());
      json.writeBoolean("hasSwitchovers", switchovers.hasAny());
      json.writeText("status", text);
      if (document != null) {
        writeOverview(document, json);
      }
    });
  }

  private static void writeOverview(StatusDocument document, JsonObjectWriter json)
      throws IOException {
    json.startObject("overview");
    json.writeList("services", ServiceRow.allOf(document), row -> row.write(json));
    json.writeList("notices", Notice.allOf(document), notice -> notice.write(json));
    json.endObject();
  }

  private Response explain(Parameters parameters) throws IOException {
    return Route.json(
        connection.query(new ExplainSubject(parameters.require("subject"), ReportForm.JSON)));
  }

  private Response verify(Parameters unused) throws IOException {
    return Route.json(connection.query(new VerifyConfiguration(true, List.of())));
  }

  private Response explore(Parameters parameters) throws IOException, InputException {
    return Route.json(
        ExplorationJson.of(simulation.explore(EXPLORATION_LIMITS, parameters.filter())));
  }

  private Response preview(Parameters parameters) throws IOException, InputException {
    return toJson(previews.preview(Operation.read(parameters)));
  }

  private Response confirm(Parameters parameters) throws IOException, InputException {
    return toJson(previews.confirm(parameters.require("preview")));
  }

  private static Response toJson(Outcome outcome) {
    return Route.object(json -> {
      if (outcome instanceof Preview preview) {
        json.writeText("id", preview.id());
        json.writeText("command", preview.operation().command());
        json.writeTextList("outages", preview.effect().outages());
        json.writeText("effect", preview.effect().text());
        json.writeTextList("notes", preview.effect().notes());
      } else if (outcome instanceof Applied applied) {
        json.writeText("output", applied.output());
      }
    });
  }

  @Override
  public void close() {
    server.close();
    threads.shutdownNow();
    history.close();
    connection.close();
  }
}
