package dev.drover.cli.console;

import dev.drover.cli.common.Diagnostics;
import dev.drover.cli.console.Route.RejectedRequestException;
import dev.drover.format.InputException;
import dev.drover.transport.http.HttpServer.Request;
import dev.drover.transport.http.HttpServer.Response;
import dev.drover.transport.peer.OperatorRole;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Semaphore;

/** Checks the host, origin, token and role of every request, and passes it to its route. */
final class Router {
  private static final Map<String, String> SECURITY_HEADERS =
      Map.of(
          "content-security-policy",
          "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; connect-src 'self'; "
              + "base-uri 'none'; form-action 'none'; frame-ancestors 'none'; require-trusted-types-for 'script'",
          "referrer-policy",
          "no-referrer",
          "x-content-type-options",
          "nosniff",
          "cross-origin-opener-policy",
          "same-origin",
          "cross-origin-resource-policy",
          "same-origin",
          "cache-control",
          "no-store");

  /**
   * The values of {@code Sec-Fetch-Site} for the page itself, and for an address that was typed.
   */
  private static final Set<String> OWN_FETCH_SITES = Set.of("same-origin", "none");

  private record LimitedRoute(Route route, Semaphore capacity) {}

  private final Map<String, LimitedRoute> routes = new HashMap<>();
  private final String token;
  private final OperatorRole role;

  Router(List<Route> routes, String token, OperatorRole role) {
    routes.forEach(route ->
        this.routes.put(
            route.path(), new LimitedRoute(route, new Semaphore(route.maxConcurrent()))));
    this.token = token;
    this.role = role;
  }

  Response respond(Request request) {
    Response response;
    try {
      checkSender(request);
      response = handle(findRoute(request), request);
    } catch (RejectedRequestException rejected) {
      response = Response.ofText(rejected.status(), String.valueOf(rejected.getMessage()));
    } catch (IOException | InputException | IllegalArgumentException failed) {
      response = Response.ofText(502, String.join("\n", Diagnostics.messages(failed)));
    }
    return response.withHeaders(SECURITY_HEADERS);
  }

  private static void checkSender(Request request) throws RejectedRequestException {
    int port = request.port();
    // Another name may be that of a website which resolves to this machine.
    String host = request.headers().getOrDefault("host", "");
    if (!List.of("127.0.0.1:" + port, "localhost:" + port).contains(host)) {
      throw new RejectedRequestException(
          403,
          "expected the host `127.0.0.1:%d`\nhint: use the same port at both ends of a tunnel"
              .formatted(port));
    }
    String origin = request.headers().get("origin");
    boolean isOwnOrigin =
        origin == null ? request.method().equals("GET") : origin.equals("http://" + host);
    if (!isOwnOrigin
        || !OWN_FETCH_SITES.contains(request.headers().getOrDefault("sec-fetch-site", "none"))) {
      throw new RejectedRequestException(
          403,
          "the request does not come from the console's page\nhint: paste the address into the browser's address bar");
    }
  }

  private LimitedRoute findRoute(Request request) throws RejectedRequestException {
    String[] segments = request.path().split("/", 3);
    if (segments.length < 3
        || !MessageDigest.isEqual(
            token.getBytes(StandardCharsets.UTF_8), segments[1].getBytes(StandardCharsets.UTF_8))) {
      throw new RejectedRequestException(
          403,
          "the token is missing or invalid\nhint: open the whole address that `drover console` printed; each start has a new one");
    }
    LimitedRoute found = routes.get(segments[2]);
    if (found == null) {
      throw new RejectedRequestException(404, "the console has no such page");
    }
    return found;
  }

  private Response handle(LimitedRoute limited, Request request)
      throws IOException, InputException {
    Route route = limited.route();
    if (!route.method().equals(request.method())) {
      return Response.ofWrongMethod(request, route.method());
    }
    if (!role.includes(route.role())) {
      throw new RejectedRequestException(
          403,
          "this requires the role `%s`, but the certificate has the role `%s`\nhint: start the console with the site file of another operator"
              .formatted(route.role(), role));
    }
    if (!limited.capacity().tryAcquire()) {
      throw new RejectedRequestException(429, "the console is still working on an earlier request");
    }
    try {
      return route.handler().handle(new Route.Parameters(request.parameters()));
    } finally {
      limited.capacity().release();
    }
  }
}
