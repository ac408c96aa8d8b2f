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
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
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
    try (Socket socket = connect()) {
      return exchange(socket, text);
    }
  }

  private Socket connect() throws IOException {
    Socket socket = new Socket();
    socket.connect(server.boundAddress());
    socket.setSoTimeout(15_000);
    return socket;
  }

  private static String exchange(Socket socket, String text) throws IOException {
    socket.getOutputStream().write(text.getBytes(StandardCharsets.UTF_8));
    return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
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
    assertTrue(send("PUT /metrics HTTP/1.1\r\n\r\n").contains("allow: GET, HEAD, OPTIONS\r\n"));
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
  void answersEachFormThatLoadBalancersSend() throws IOException {
    assertStatus("200 OK", "OPTIONS /metrics HTTP/1.0\r\n\r\n");
    assertStatus("404 Not Found", "OPTIONS /other HTTP/1.0\r\n\r\n");
    assertStatus("200 OK", "GET http://a:9664/metrics?x=/y HTTP/1.1\r\nHost: b\r\n\r\n");
    assertStatus("200 OK", "HEAD HTTPS://[::1]/m%65trics HTTP/1.1\r\n\r\n");
    assertStatus("200 OK", "GET /metrics HTTP/1.0\nHost: a\n\n");
    assertTrue(send("GET http://a?x HTTP/1.1\r\n\r\n").endsWith("\n/\n"));
    assertTrue(send("GET /db%3A0+%2541 HTTP/1.1\r\n\r\n").endsWith("\n/db:0+%41\n"));
    assertStatus("400 Bad Request", "GET /db%3 HTTP/1.1\r\n\r\n");
    assertEquals(List.of(), errors);
  }

  @Test
  void oldestIdleConnectionGivesWayToANewOne() throws IOException {
    List<Socket> idle = new ArrayList<>();
    try {
      for (int i = 0; i < HttpServer.MAX_CONNECTIONS; i++) {
        idle.add(connect());
      }
      assertStatus("200 OK", "GET /metrics HTTP/1.1\r\n\r\n");

      // Sooner than the limit for sending a request.
      idle.get(0).setSoTimeout(5_000);
      assertEquals(-1, idle.get(0).getInputStream().read());
      assertTrue(exchange(idle.get(1), "GET /metrics HTTP/1.1\r\n\r\n").contains("200 OK"));
    } finally {
      for (Socket socket : idle) {
        socket.close();
      }
    }
  }

  @Test
  void limitsConnectionsThatWaitForAnswersUntilTheyEnd() throws Exception {
    server.close();
    BlockingQueue<Runnable> handlers = new LinkedBlockingQueue<>();
    server =
        new HttpServer(
            new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
            new HttpServer.Limits(1, 1024, 1024, Duration.ofMinutes(1)),
            request -> Response.ofText(200, request.headers().get("host")),
            handlers::add,
            errors::add);
    for (int i = 0; i < 2; i++) {
      try (Socket waiting = connect()) {
        waiting
            .getOutputStream()
            .write("GET http://a/ HTTP/1.1\r\nHost: b\r\n\r\n".getBytes(StandardCharsets.UTF_8));
        Runnable handler = handlers.poll(15, TimeUnit.SECONDS);

        assertEquals("", send(""), "one connection too many");
        handler.run();
        assertTrue(exchange(waiting, "").endsWith("\na\n"));
      }
    }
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
