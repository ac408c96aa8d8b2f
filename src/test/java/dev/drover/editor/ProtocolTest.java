package dev.drover.editor;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The language server answers messages at the wrong time, and invalid ones, as LSP 3.17 says. */
class ProtocolTest {
  private static final String POSITION =
      "{'textDocument': {'uri': 'file:///a.drl'}, 'position': {'line': 0, 'character': 2}}";
  private static final String INITIALIZE = request(1, "initialize", "{'capabilities': {}}");
  private static final String SHUTDOWN = "{'jsonrpc': '2.0', 'id': 9, 'method': 'shutdown'}";
  private static final String EXIT = "{'jsonrpc': '2.0', 'method': 'exit'}";

  private final ByteArrayOutputStream output = new ByteArrayOutputStream();

  private static String request(int id, String method, String parameters) {
    return "{'jsonrpc': '2.0', 'id': %d, 'method': '%s', 'params': %s}"
        .formatted(id, method, parameters);
  }

  private static String notification(String method, String parameters) {
    return "{'jsonrpc': '2.0', 'method': '%s', 'params': %s}".formatted(method, parameters);
  }

  /** Returns whether the server exits with 0. */
  private boolean serve(String... messages) {
    String input =
        Stream.of(messages)
            .map(text -> "Content-Length: " + text.length() + "\r\n\r\n" + text.replace('\'', '"'))
            .collect(Collectors.joining());
    return RuleLanguageServer.serve(new ByteArrayInputStream(input.getBytes(UTF_8)), output);
  }

  /** Returns the id of each response, with its error code or else whether it has a result. */
  private List<String> responses() {
    assertThat(output.toString(UTF_8)).doesNotContain("Exception", "\"data\"");
    return Stream.of(output.toString(UTF_8).split("Content-Length: \\d+\r\n\r\n", -1))
        .skip(1)
        .map(text -> JsonParser.parseString(text).getAsJsonObject())
        .map(response -> response.get("id") + ": " + outcomeOf(response))
        .toList();
  }

  private static String outcomeOf(JsonObject response) {
    if (response.has("error")) {
      return response.getAsJsonObject("error").get("code").getAsString();
    }
    return response.get("result").isJsonNull() ? "null" : "result";
  }

  @Test
  void beforeInitializeRequestsFailAndNotificationsAreDropped() {
    String opened =
        "{'textDocument': {'uri': 'file:///a.drl', 'languageId': 'drl', 'version': 1, 'text': 'Node()'}}";
    boolean isClean =
        serve(
            request(2, "textDocument/hover", POSITION),
            SHUTDOWN,
            notification("textDocument/didOpen", opened),
            INITIALIZE,
            request(3, "textDocument/hover", POSITION),
            INITIALIZE,
            EXIT);

    assertThat(responses())
        .containsExactly("2: -32002", "9: -32002", "1: result", "3: null", "1: -32600");
    assertThat(isClean).isFalse();
  }

  @Test
  void afterShutdownRequestsAreInvalid() {
    boolean isClean =
        serve(INITIALIZE, SHUTDOWN, request(2, "textDocument/hover", POSITION), SHUTDOWN, EXIT);

    assertThat(responses()).containsExactly("1: result", "9: null", "2: -32600", "9: -32600");
    assertThat(isClean).isTrue();
  }

  @Test
  void nothingCountsAfterExit() {
    assertThat(serve(INITIALIZE, EXIT, SHUTDOWN)).isFalse();
    assertThat(responses()).containsExactly("1: result");
  }

  @Test
  void unsupportedAndInvalidMessagesDoNotEndTheSession() {
    serve(
        INITIALIZE,
        request(2, "textDocument/formatting", "{'textDocument': 5}"),
        request(3, "$/unknown", "{}"),
        request(4, "workspace/symbol", "{'query': ''}"),
        notification("$/unknown", "{}"),
        notification("$/cancelRequest", "{'id': 77}"),
        notification("textDocument/didOpen", "{}"),
        request(5, "textDocument/hover", "{}"),
        request(6, "textDocument/hover", "null"),
        request(7, "textDocument/hover", "{'position': 'x'}"),
        "no JSON",
        SHUTDOWN);

    assertThat(responses())
        .containsExactly(
            "1: result",
            "2: -32601",
            "3: -32601",
            "4: -32601",
            "5: -32602",
            "6: -32602",
            "7: -32602",
            "null: -32700",
            "9: null");
  }
}
