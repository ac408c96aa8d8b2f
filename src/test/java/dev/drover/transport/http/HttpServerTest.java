package dev.drover.transport.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.transport.http.HttpServer.Response;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class HttpServerTest {
  private final List<Throwable> errors = new ArrayList<>();
  private HttpServer server;

  @BeforeEach
  void start() throws IOException {
    server =
        new HttpServer(
            new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
            path ->
                switch (path) {
                  case "/metrics" -> new Response(200, "text/plain", "up 1 ✓\n");
                  case "/broken" -> throw new IllegalStateException("lost");
                  default -> notFound(path);
                },
            errors::add);
  }

  private static Response notFound(String path) {
    return Response.ofText(404, path);
  }

  @AfterEach
  void stop() {
    server.close();
  }

  /**
   * Sends a text as it is, and returns all that the server sends until it closes the connection.
   */
  private String send(String text) throws IOException {
    try (Socket socket = new Socket()) {
      socket.connect(server.boundAddress());
      socket.setSoTimeout(15_000);
      socket.getOutputStream().write(text.getBytes(StandardCharsets.UTF_8));
      return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  private void assertStatus(String expected, String request) throws IOException {
    assertEquals("HTTP/1.1 " + expected, send(request).lines().findFirst().orElse("nothing"));
  }

  @Test
  void answersOnceForEachConnection() throws IOException {
    String request = "GET /metrics?x=1 HTTP/1.1\r\nHost: a\r\n\r\n";
    assertEquals(
        """
        HTTP/1.1 200 OK
        content-type: text/plain
        content-length: 9
        connection: close

        up 1 ✓
        """,
        send(request + request).replace("\r", ""));
  }

  @Test
  void answersHeadLikeGetWithoutTheText() throws IOException {
    assertEquals(
        send("GET /metrics HTTP/1.1\r\n\r\n").replace("up 1 ✓\n", ""),
        send("HEAD /metrics HTTP/1.1\r\n\r\n"));
    assertTrue(send("PUT /metrics HTTP/1.1\r\n\r\n").contains("allow: GET, HEAD\r\n"));
  }

  @Test
  void rejectsWhatIsNotExpected() throws IOException {
    assertStatus("404 Not Found", "GET /../metrics HTTP/1.1\r\n\r\n");
    assertStatus("405 Method Not Allowed", "DELETE /metrics HTTP/1.1\r\n\r\n");
    assertStatus("400 Bad Request", "GET /" + "x".repeat(2000) + " HTTP/1.1\r\n\r\n");
    assertStatus("400 Bad Request", "GET /metrics HTTP/1.1\r\nX: " + "x".repeat(9000) + "\r\n\r\n");
  }

  @Test
  void reportsErrorOfPage() throws IOException {
    assertStatus("500 Internal Server Error", "GET /broken HTTP/1.1\r\n\r\n");
    assertEquals("lost", errors.get(0).getMessage());
  }

  @Test
  void limitsConnectionsUntilTheyEnd() throws IOException {
    List<Socket> idle = new ArrayList<>();
    for (int i = 0; i < HttpServer.MAX_CONNECTIONS; i++) {
      Socket socket = new Socket();
      socket.connect(server.boundAddress());
      idle.add(socket);
    }
    assertEquals("", send(""), "one connection too many");
    for (Socket socket : idle) {
      socket.close();
    }
    String answer = "";
    for (int attempt = 0; attempt < 1000 && answer.isEmpty(); attempt++) {
      answer = send("GET /metrics HTTP/1.1\r\n\r\n");
    }
    assertTrue(answer.startsWith("HTTP/1.1 200 OK"), answer);
  }

  @Test
  void reportsUnknownHost() {
    IOException failure =
        assertThrows(
            IOException.class,
            () ->
                new HttpServer(
                    InetSocketAddress.createUnresolved("nowhere", 1),
                    HttpServerTest::notFound,
                    errors::add));
    assertEquals("the host name is unknown", failure.getMessage());
  }

  @Test
  void reportsAddressInUse() {
    IOException failure =
        assertThrows(
            IOException.class,
            () -> new HttpServer(server.boundAddress(), HttpServerTest::notFound, errors::add));
    assertTrue(failure.getMessage().contains("in use"), failure.getMessage());
  }
}
