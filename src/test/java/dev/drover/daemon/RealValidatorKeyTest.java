package dev.drover.daemon;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.drover.executor.signer.StandInClient;
import dev.drover.levels.TestLevel;
import dev.drover.model.signer.DatabaseLayout;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.protocol.OperatorRequest;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.ResourceLock;

/** Runs a validator pair on real daemons, beside a server that answers like goloop. */
@ResourceLock(TestCluster.SECOND_LOCK)
@Tag(TestLevel.REAL)
class RealValidatorKeyTest {
  private static final String ADDRESS = "hx2f48b49ca5e8990fddea4d901dc22cd993322ee8";
  private static final String OTHER_ADDRESS = "hx" + "f".repeat(40);
  private static final Duration INTERVAL = Duration.ofSeconds(8);
  private static final String FILE =
      """
      cluster: ring
      nodes: [a, b]
      resources:
        - primitive: signer
          agent: ocf:test:service
          options: {x-drover-handover-margin: 1s, x-drover-validator-address: %s, x-drover-follower-key-file: "%s"}
          operations: {monitor: 1s}
          checks:
            block: &block {http: "http://127.0.0.1:%d/%s/api/v3", block-time: icon, interval: %ds}
        - {primitive: follower, agent: "ocf:test:service", checks: {block: *block}}
        - {primitive: power, agent: "stonith:fence_ring", parameters: {pcmk_host_list: "a,b"}}
      constraints:
        - {locate: signer, on: a, score: 50}
        - {colocate: follower, with: signer, score: -INFINITY, influence: false}
        - {order: [stop follower, start signer], symmetrical: false}
        - {order: [stop signer, start follower], symmetrical: false}
      """;

  @TempDir Path folder;
  private HttpServer server;
  private TestCluster cluster;
  private Path keyFile;
  private volatile String followerAddress = OTHER_ADDRESS;

  @BeforeEach
  void startDaemons() throws Exception {
    keyFile = folder.resolve("follower's key.json");
    cluster = new TestCluster(folder, "a", "b").withoutRestarts().withSlowFailureDetection();
    server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    server.createContext("/", this::respond);
    server.start();
    cluster.start("a", "b");
  }

  @AfterEach
  void stopDaemons() throws Exception {
    cluster.close();
    server.stop(0);
  }

  private void respond(HttpExchange exchange) throws IOException {
    try (exchange) {
      String[] path = exchange.getRequestURI().getPath().split("/", 3);
      boolean isSigner = cluster.isRunning("signer", path[1]);
      if (!isSigner && !cluster.isRunning("follower", path[1])) {
        return;
      }
      String body =
          path[2].equals("admin/system") && exchange.getRequestMethod().equals("GET")
              ? "{\"setting\":{\"address\":\"%s\"}}".formatted(isSigner ? ADDRESS : followerAddress)
              : "{\"result\":{\"time_stamp\":%d}}".formatted(Instant.now().toEpochMilli() * 1000);
      exchange.sendResponseHeaders(200, body.length());
      exchange.getResponseBody().write(body.getBytes(StandardCharsets.UTF_8));
    }
  }

  private void applyFile() throws Exception {
    applyFile("");
  }

  private void applyFile(String furtherOptions) throws Exception {
    cluster.applyConfiguration(
        FILE.formatted(
            ADDRESS + furtherOptions,
            keyFile,
            server.getAddress().getPort(),
            TestEnvironment.OWN_NODE,
            INTERVAL.toSeconds()));
  }

  private void writeKeyFile(String address) throws IOException {
    Files.writeString(
        keyFile, "{\"address\": \"%s\", \"ciphertext\": \"hunter22\"}".formatted(address));
  }

  private void awaitSignerOn(String node) {
    cluster.waitUntil(
        "the pair runs, with the signer on " + node,
        () ->
            cluster.isRunning("signer", node)
                && cluster.isRunning("follower", cluster.otherMember(node))
                && cluster.isIdle());
  }

  private CommandResponse requestSwitchover() throws Exception {
    OperatorRequest.Encoded request =
        new OperatorRequest.BeginSwitchover("signer", "b", Duration.ofMinutes(5), true, false)
            .encode();
    return cluster.sendCommand(request.verb(), request.arguments().values());
  }

  private void switchOver() throws Exception {
    cluster.waitUntil("the switchover begins", () -> requestSwitchover().succeeded());
  }

  @Test
  void onlyAFollowerWithTheKeyIsDetected() throws Exception {
    writeKeyFile(OTHER_ADDRESS);
    applyFile();
    awaitSignerOn("a");

    Files.delete(folder.resolve("services/signer.a"));
    awaitSignerOn("a");
    switchOver();
    awaitSignerOn("b");
    cluster.powerOff("b");
    cluster.waitUntil("a signs", () -> cluster.isRunning("signer", "a"));
    cluster.start("b");
    awaitSignerOn("a");
    assertThat(cluster.log()).doesNotContain("validator's key", "another signer");

    long begin = System.nanoTime();
    followerAddress = ADDRESS;
    cluster.waitUntil("the follower stops", () -> !cluster.isRunning("follower", "b"));

    assertThat(Duration.ofNanos(System.nanoTime() - begin)).isLessThan(INTERVAL);
    assertThat(cluster.status()).contains("follower on b answered with the validator's key");
    assertThat(cluster.isRunning("signer", "a")).isTrue();
  }

  @Test
  @SuppressWarnings("try") // the clients only have to run
  void signerMovesOnlyToAFollowerThatHasItsDatabaseOpen() throws Exception {
    Path data = folder.toRealPath().resolve("data");
    Path copy = data.resolveSibling("copy");
    writeKeyFile(OTHER_ADDRESS);
    applyFile();
    awaitSignerOn("a");

    try (var signer = startClient("a/signer", data)) {
      try (var follower = startClient("b/follower", copy)) {
        applyFile(", x-drover-data-directory: " + data);
        String cause = "follower on b has its database in %s, not in %s".formatted(copy, data);
        cluster.waitUntil(cause, () -> cluster.status().replaceAll("\\s+", " ").contains(cause));
        assertThat(requestSwitchover().text()).contains(cause);
      }
      try (var follower = startClient("b/follower", data)) {
        switchOver();
        awaitSignerOn("b");
      }
    }
    assertThat(folder.resolve("calls")).content().containsOnlyOnce("start signer a");
  }

  private static StandInClient startClient(String resource, Path directory) throws IOException {
    return new StandInClient(resource, "", StandInClient.open(DatabaseLayout.ICON, directory));
  }

  @Test
  void followerStartsOnlyWithAKeyFileOfItsOwn() throws Exception {
    applyFile();
    cluster.waitUntil("the file is missed", () -> cluster.isLogged("is missing or empty"));

    writeKeyFile(ADDRESS.toUpperCase(Locale.ROOT));
    cluster.sendCommand("cleanup", Map.of("resource", "follower"));
    cluster.waitUntil(
        "the address is found", () -> cluster.isLogged("names the validator's address"));
    assertThat(folder.resolve("calls")).content().doesNotContain("start follower");

    writeKeyFile(OTHER_ADDRESS);
    cluster.sendCommand("cleanup", Map.of("resource", "follower"));
    cluster.waitUntil("the signer runs", () -> cluster.runsElsewhere("signer", ""));
    assertThat(cluster.log() + cluster.events()).doesNotContain("hunter22", OTHER_ADDRESS);
  }
}
