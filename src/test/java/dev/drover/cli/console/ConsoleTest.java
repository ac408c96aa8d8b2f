package dev.drover.cli.console;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.cli.Drover;
import dev.drover.cli.common.SiteOption;
import dev.drover.daemon.TestCluster;
import dev.drover.levels.TestLevel;
import dev.drover.transport.http.HttpServer.Request;
import dev.drover.transport.peer.OperatorRole;
import dev.drover.transport.peer.PeerRole;
import dev.drover.transport.peer.SiteFileWriter;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine.Model.CommandSpec;

/** Sends requests to consoles with each role, whose cluster does not run. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag(TestLevel.REAL)
class ConsoleTest {
  /** Every route, with the lowest role that may use it. */
  private static final String ROUTES =
      """
      READ GET /
      READ GET /common.js
      READ GET /console.css
      READ GET /console.js
      READ GET /details.js
      READ GET /events.js
      READ GET /explanation.js
      READ GET /exploration.css
      READ GET /history.css
      READ GET /history.js
      READ GET /icon.svg
      READ GET /inspector.js
      READ GET /notices.js
      READ GET /operation.js
      READ GET /outcomes.js
      READ GET /overview.css
      READ GET /overview.js
      READ GET /page.css
      READ GET /page.js
      READ GET /services.js
      READ GET /what-if.js
      READ GET /api/status
      READ GET /api/why
      READ GET /api/events
      READ GET /api/node
      READ GET /api/resource
      READ GET /api/history
      READ GET /api/history/why
      OPERATE GET /api/verify
      OPERATE GET /api/explore
      OPERATE GET /api/switchovers
      OPERATE POST /api/dismiss
      OPERATE POST /api/preview
      OPERATE POST /api/confirm
      """;

  private final Map<OperatorRole, Console> consoles = new EnumMap<>(OperatorRole.class);

  /** Internal errors; no request here may cause any. */
  private final List<Object> effects = new CopyOnWriteArrayList<>();

  private Path folder;

  @BeforeAll
  void start(@TempDir Path temporary) throws Exception {
    folder = temporary;
    try (TestCluster cluster = new TestCluster(folder, "a")) {
      for (OperatorRole role : OperatorRole.values()) {
        cluster.addOperator(role.toString(), role);
        Path site =
            Files.writeString(
                folder.resolve(role + ".yaml"),
                SiteFileWriter.write(cluster.site(role.toString(), PeerRole.OPERATOR)));
        consoles.put(
            role,
            new Console(
                SiteOption.of(site, CommandSpec.create()),
                List.of(),
                0,
                new PrintWriter(new StringWriter()),
                effects::add));
      }
    }
  }

  @AfterAll
  void stop() {
    consoles.values().forEach(Console::close);
    assertThat(effects).isEmpty();
  }

  private URI address(OperatorRole role) {
    return URI.create(consoles.get(role).address());
  }

  /** Returns a request as the page sends it. */
  private String request(OperatorRole role, String method, String path) {
    URI address = address(role);
    return "%s %s%s HTTP/1.1\r\nHost: %s\r\nOrigin: http://%4$s\r\nSec-Fetch-Site: same-origin\r\n\r\n"
        .formatted(method, address.getPath(), path.substring(1), address.getAuthority());
  }

  private String send(OperatorRole role, String request) throws IOException {
    try (Socket socket = new Socket(address(role).getHost(), address(role).getPort())) {
      socket.setSoTimeout(30_000);
      socket.getOutputStream().write(request.getBytes(StandardCharsets.UTF_8));
      return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  static Stream<String> routes() {
    return ROUTES.lines();
  }

  @Test
  void everyRouteIsListedHere() {
    assertThat(
            consoles.values().iterator().next().routes().stream()
                .map(route -> route.role().name() + " " + route.method() + " /" + route.path()))
        .containsExactlyInAnyOrderElementsOf(routes().toList());
  }

  @ParameterizedTest
  @MethodSource("routes")
  void routeRejectsStrangersAndLowerRoles(String route) throws IOException {
    String[] words = route.split(" ", 3);
    OperatorRole role = OperatorRole.ADMINISTER;
    String valid = request(role, words[1], words[2]);
    String token = address(role).getPath();
    String host = address(role).getAuthority();
    Map<String, String> rejected =
        Map.of(
            valid.replace(token, "/"), "token",
            valid.replace(token, "//"), "token",
            valid.replace(token, address(OperatorRole.READ).getPath()), "token",
            valid.replace(host, "example.org:" + address(role).getPort()), "expected the host",
            valid.replace(host, "127.0.0.1:1"), "expected the host",
            valid.replace("Host: " + host + "\r\n", ""), "expected the host",
            valid.replace("Origin: http://" + host, "Origin: http://example.org"),
                "does not come from",
            valid.replace("Origin: http://" + host, "Origin: http://127.0.0.1:1"),
                "does not come from",
            valid.replace("Origin: http://" + host, "Origin: null"), "does not come from",
            valid.replaceAll("Origin: .*\r\n", "").replace("same-origin", "same-site"),
                "does not come from");
    for (Map.Entry<String, String> request : rejected.entrySet()) {
      assertThat(send(role, request.getKey()))
          .as(request.getKey())
          .startsWith("HTTP/1.1 403")
          .contains(request.getValue())
          .doesNotContain(token);
    }
    assertThat(send(role, request(role, words[1].equals("GET") ? "POST" : "GET", words[2])))
        .startsWith("HTTP/1.1 405")
        .contains("allow: " + words[1], "content-security-policy");
    if (words[1].equals("POST")) {
      assertThat(send(role, request(role, "HEAD", words[2]))).startsWith("HTTP/1.1 405");
    }
    if (words[1].equals("POST")) {
      assertThat(send(role, valid.replaceAll("Origin: .*\r\n", ""))).startsWith("HTTP/1.1 403");
    }
    OperatorRole required = OperatorRole.valueOf(words[0]);
    for (OperatorRole lower : List.of(OperatorRole.values()).subList(0, required.ordinal())) {
      assertThat(send(lower, request(lower, words[1], words[2])))
          .startsWith("HTTP/1.1 403")
          .contains("requires the role `" + required + "`");
    }
    if (!words[2].startsWith("/api/")) {
      assertThat(send(required, request(required, words[1], words[2])))
          .startsWith("HTTP/1.1 200")
          .contains(
              "default-src 'none'; script-src 'self';", "referrer-policy: no-referrer", "nosniff")
          .doesNotContain("unsafe-inline", "innerHTML");
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "operation=FENCE&subject=a",
        "operation=MOVE&subject=web",
        "operation=STANDBY",
        "operation=STANDBY&subject=--all",
        "operation=ENABLE&subject=@file",
        "operation=MOVE&subject=web&target=lifetime%3D1h",
        "operation=ENABLE&subject=a%0Ab",
        "operation=%zz"
      })
  void previewTakesOnlyKnownOperationsAndNames(String query) throws IOException {
    assertThat(
            send(
                OperatorRole.OPERATE,
                request(OperatorRole.OPERATE, "POST", "/api/preview?" + query)))
        .startsWith("HTTP/1.1 400");
  }

  @Test
  void confirmationNeedsAPreview() throws IOException {
    assertThat(
            send(
                OperatorRole.OPERATE,
                request(
                    OperatorRole.OPERATE,
                    "POST",
                    "/api/confirm?preview=1&operation=STANDBY&subject=a")))
        .startsWith("HTTP/1.1 409");
  }

  @Test
  void listensOnLoopbackAndReportsAPortInUse() {
    URI address = address(OperatorRole.READ);
    StringWriter text = new StringWriter();
    int exitCode =
        Drover.run(
            new PrintWriter(text),
            new PrintWriter(text),
            "console",
            "--port",
            Integer.toString(address.getPort()),
            "--site",
            folder.resolve("read.yaml").toString());
    assertThat(exitCode).isEqualTo(74);
    assertThat(text.toString())
        .contains("cannot listen on 127.0.0.1:" + address.getPort(), "hint: choose another port");
  }

  @Test
  void routeLimitsConcurrentWork() {
    Request request =
        new Request(80, "GET", "/token/work", Map.of(), Map.of("host", "localhost:80"));
    List<Router> router = new CopyOnWriteArrayList<>();
    router.add(
        new Router(
            List.of(
                new Route(
                    "GET",
                    "work",
                    OperatorRole.READ,
                    1,
                    unused -> Route.json("meanwhile " + router.get(0).respond(request).status()))),
            "token",
            OperatorRole.READ));
    assertThat(router.get(0).respond(request).text()).isEqualTo("meanwhile 429");
    assertThat(router.get(0).respond(request).status()).isEqualTo(200);
  }
}
