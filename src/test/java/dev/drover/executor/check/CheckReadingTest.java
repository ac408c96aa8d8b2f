package dev.drover.executor.check;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.executor.process.LocalProgramRunner;
import dev.drover.format.yaml.ClusterFileReader;
import dev.drover.model.config.CheckConfig;
import dev.drover.transport.http.EndpointClient;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Scanner;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs single checks against real sockets and shells. */
class CheckReadingTest {
  private static final String OK = "HTTP/1.1 200 OK\r\n\r\n";

  private final LocalProgramRunner programs =
      new LocalProgramRunner(LocalProgramRunner.ProcessLimits.defaults(1));
  private final EndpointClient endpoints = new EndpointClient();
  private String request = "";

  @AfterEach
  void close() {
    programs.close();
    endpoints.close();
  }

  private CompletableFuture<String> take(String... pairs) {
    Map<String, String> settings = new HashMap<>(Map.of("timeout", "30s"));
    for (int i = 0; i < pairs.length; i += 2) {
      settings.put(pairs[i], pairs[i + 1]);
    }
    CompletableFuture<CheckReading> reading = new CompletableFuture<>();
    CheckReading.take(
        new RequestAgent(programs, endpoints),
        "web",
        new CheckConfig("up", settings),
        reading::complete);
    return reading.thenApply(CheckReadingTest::describe).orTimeout(1, TimeUnit.MINUTES);
  }

  private static String describe(CheckReading reading) {
    if (reading.equals(CheckReading.TOO_LARGE)) {
      return "too large";
    }
    return reading.problem() != null
        ? reading.problem()
        : Objects.toString(reading.value(), "passed");
  }

  private static ServerSocket listen() throws IOException {
    ServerSocket server = new ServerSocket(0, 5, InetAddress.getByName("127.0.0.1"));
    server.setSoTimeout(30_000);
    return server;
  }

  private String answer(String response) throws IOException {
    return answer(response, "post", "{}", "token", "t0", "value", "/result", "attribute", "height");
  }

  private String answer(String response, String... settings) throws IOException {
    try (ServerSocket server = listen()) {
      String url = "http://localhost:" + server.getLocalPort() + "/rpc?a=1";
      var result =
          take(Stream.concat(Stream.of(settings), Stream.of("http", url)).toArray(String[]::new));
      try (Socket client = server.accept()) {
        request =
            new Scanner(client.getInputStream(), StandardCharsets.UTF_8).useDelimiter("}").next();
        client.getOutputStream().write(response.getBytes(StandardCharsets.UTF_8));
      }
      return result.join();
    }
  }

  @Test
  void takesOnlyANumberFromAResponse() throws IOException {
    assertThat(answer(OK + "{\"result\": \"0x1388\"}")).isEqualTo("5000");
    assertThat(request).contains("POST /rpc?a=1 ", "application/json", "Bearer t0");
    assertThat(answer("HTTP/1.1 103 Early Hints\r\n\r\n" + OK + "{\"result\": 1.5}"))
        .isEqualTo("1.5");
    assertThat(answer(OK + "{\"result\": \"n/a\"}")).isEqualTo("the value is not a number");
    assertThat(answer(OK + "{\"result\": \"1e999999999\"}")).isEqualTo("the value is not a number");
    assertThat(answer(OK + "{\"other\": {}}"))
        .isEqualTo("the response has no JSON value at /result");
    assertThat(answer(OK + "[".repeat(50_000)))
        .isEqualTo("the response has no JSON value at /result");
    assertThat(answer("HTTP/1.1 302 Found\r\nLocation: /\r\n\r\n")).isEqualTo("HTTP status 302");
    assertThat(answer("HTTP/1.1 200 OK\r\nContent-Length: 99\r\n\r\n{\"result\": 1}"))
        .contains("without a complete response");
    assertThat(answer("one two three\r\n")).isEqualTo("the response is not valid HTTP");
  }

  @Test
  void asksAnIconClientForItsLastBlock() throws IOException {
    String block = "{\"result\": {\"height\": 7, \"time_stamp\": 1798804800123999}}";
    assertThat(answer(OK + block, "block-time", "icon")).isEqualTo("1798804800123");
    assertThat(request).contains("POST /rpc", "\"method\":\"icx_getLastBlock\"");
  }

  @Test
  void numbersKeepTheirDigits() throws IOException {
    for (String number : List.of("1.10", "12345678.5", "0.00001", "1234567890123456789.25")) {
      String response = OK + "{\"a\": " + number + "}";
      assertThat(answer(response, "post", "{}", "value", "/a", "expect", number, "attribute", "a"))
          .isEqualTo(number);
    }
    assertThat(answer(OK + "{\"a\": 1.10}", "post", "{}", "value", "/a", "expect", "1.1"))
        .isEqualTo("passed");
    assertThat(answer(OK + "{\"a\": \"1.10\"}", "post", "{}", "value", "/a", "expect", "1.1"))
        .isEqualTo("the value is not `1.1`");
  }

  @Test
  void acceptsUnusualButValidResponses() throws IOException {
    String body = "{\"result\": 7}";
    for (String head :
        List.of(
            "HTTP/1.1 200 OK\nContent-Length: 13\n\n",
            "HTTP/1.1 200 OK\r\nContent-Length: 13\r\nContent-Length: 13\r\n\r\n",
            "HTTP/1.1 200 OK\r\nContent-Length: 13, 13\r\n\r\n",
            "HTTP/1.1 200 OK\r\nSet-Cookie: " + "a".repeat(100_000) + "\r\n\r\n",
            "HTTP/1.0 200\r\n\r\n")) {
      assertThat(answer(head + body)).as("%.60s", head).isEqualTo("7");
    }
    assertThat(
            answer("HTTP/1.1 200 OK\nTransfer-Encoding: chunked\n\nd\r\n" + body + "\r\n0\r\n\r\n"))
        .isEqualTo("7");
    assertThat(answer("HTTP/1.1 200 OK\r\nContent-Length: 13\r\nContent-Length: 5\r\n\r\n" + body))
        .isEqualTo("the response is not valid HTTP");
  }

  @Test
  void statusDecidesWhichResponsesPass() throws IOException {
    String denied = "HTTP/1.1 401 Unauthorized\r\n\r\n";
    assertThat(answer(denied, "post", "{}", "status", "200-299, 401")).isEqualTo("passed");
    assertThat(answer(OK, "post", "{}", "status", "204")).isEqualTo("HTTP status 200");
    assertThat(answer(OK + " ".repeat((8 << 20) + 1), "post", "{}")).isEqualTo("passed");
  }

  /** The node lists all transactions of the block before its height. */
  @Test
  void checkOfTheManualReadsTheHeightOfAFullIconBlock() throws Exception {
    String example =
        Stream.of(Files.readString(Path.of("docs/health-checks.md")).split("```(yaml)?"))
            .filter(block -> block.contains("\"method\": \"icx_getLastBlock\""))
            .findFirst()
            .orElseThrow();
    String cluster =
        "nodes: [a]\nresources:\n  - primitive: peer\n    agent: systemd:peer\n"
            + example.indent(4);
    CheckConfig check =
        CheckConfig.in(ClusterFileReader.read(cluster, "cluster.yaml").configuration())
            .findFirst()
            .orElseThrow();
    String[] settings =
        check.settings().entrySet().stream()
            .filter(setting -> !setting.getKey().equals("timeout"))
            .flatMap(setting -> Stream.of(setting.getKey(), setting.getValue()))
            .toArray(String[]::new);
    String transaction =
        "{\"data\": {\"content\": \"0x%s\", \"height\": \"0x1\"}, \"dataType\": \"deploy\"}"
            .formatted("ab".repeat(512 << 10));
    String block =
        """
        {"jsonrpc": "2.0", "result": {"block_hash": "5e", "confirmed_transaction_list": [%s, %<s],
        "height": 81234567, "peer_id": "hx01", "time_stamp": 1767225600000000, "version": "2.0"}, "id": 1}
        """
            .formatted(transaction);

    assertThat(answer(OK + block, settings)).isEqualTo("81234567");
  }

  @Test
  void errorOfJsonRpcFailsDespiteStatus200() throws IOException {
    String call = "{\"jsonrpc\": \"2.0\", \"id\": 1, \"method\": \"getHealth\"}";
    String error = "{\"error\": {\"code\": -32005, \"message\": \"Node is behind\"}, \"id\": 1}";
    String success = "{\"result\": \"ok\", \"error\": null, \"id\": 1}";
    String reason = "the response is the JSON-RPC error -32005";

    assertThat(answer(OK + error, "post", call)).isEqualTo(reason);
    assertThat(answer(OK + error, "post", call, "value", "/result")).isEqualTo(reason);
    assertThat(answer(OK + "[" + success + ", " + error + "]", "post", "[" + call + "]"))
        .isEqualTo(reason);
    assertThat(answer(OK + "{\"error\": {\"code\": \"a secret\"}}", "post", call))
        .isEqualTo("the response is a JSON-RPC error");
    assertThat(answer(OK + success, "post", call)).isEqualTo("passed");
    assertThat(answer(OK + error, "post", call, "value", "/error/code", "expect", "-32005"))
        .isEqualTo("passed");
    assertThat(answer(OK + error, "post", "{}")).isEqualTo("passed");
  }

  @Test
  void hangingServerPassesOnlyATcpCheck() throws IOException {
    try (ServerSocket server = listen()) {
      String address = "127.0.0.1:" + server.getLocalPort();
      assertThat(take("tcp", address).join()).isEqualTo("passed");
      assertThat(take("http", "http://" + address, "timeout", "100ms").join())
          .isEqualTo("no response within 100 ms");
    }
  }

  /** The socket holds its port without listening, so that no other test can take that port. */
  @Test
  void closedPortFailsATcpCheck() throws IOException {
    try (Socket idle = new Socket()) {
      idle.bind(new InetSocketAddress("127.0.0.1", 0));
      assertThat(take("tcp", "127.0.0.1:" + idle.getLocalPort()).join())
          .contains("Connection refused: 127.0.0.1:");
    }
  }

  @Test
  void runsCommands() {
    assertThat(take("command", "echo 0xff", "attribute", "a").join()).isEqualTo("255");
    assertThat(take("command", "echo no", "expect", "yes").join())
        .isEqualTo("the value is not `yes`");
    assertThat(take("command", "false; true").join()).isEqualTo("exit code 1");
    assertThat(take("command", "exec sleep 60", "timeout", "100ms").join()).isEqualTo("timed out");
  }

  @Test
  void readsTheTimeAndHeightOfBlocksWithArbitraryTransactions(@TempDir Path directory)
      throws IOException {
    for (int seed = 0; seed < 24; seed++) {
      GeneratedBlock block = new GeneratedBlock(seed);
      String command = "cat " + Files.writeString(directory.resolve("block.json"), block.json);

      assertThat(
              List.of(
                  answer(OK + block.json, "block-time", "icon"),
                  take("command", command, "block-time", "icon", "value", "/result/time_stamp")
                      .join(),
                  answer(
                      OK + block.json, "post", "{}", "value", "/result/height", "attribute", "a"),
                  answer(OK + block.json, "post", "{\"method\": \"icx_getLastBlock\"}")))
          .as("seed %d", seed)
          .containsExactly(
              "" + block.timeMillis, "" + block.timeMillis, "" + block.height, "passed");
    }
  }

  @Test
  void readsTheRecordedBlockWithANestedTransaction() throws IOException {
    String block = Files.readString(Path.of("src/test/resources/icon/block-with-nested-data.json"));

    assertThat(answer(OK + block, "block-time", "icon")).isEqualTo("1798982275658");
  }

  @Test
  void onlyACompleteResponseIsTooLarge() throws IOException {
    String body = "{\"result\": 7}" + " ".repeat(64 << 20);
    String command = "head -c 65M /dev/zero";

    assertThat(answer(OK + body)).isEqualTo("too large");
    assertThat(answer("HTTP/1.1 200 OK\r\nContent-Length: 99999999\r\n\r\n" + body))
        .contains("without a complete response");
    assertThat(take("command", command, "attribute", "a").join()).isEqualTo("too large");
    assertThat(take("command", command + "; false", "attribute", "a").join())
        .isEqualTo("exit code 1");
    assertThat(take("command", "yes", "attribute", "a", "timeout", "1s").join())
        .isEqualTo("timed out");
  }
}
