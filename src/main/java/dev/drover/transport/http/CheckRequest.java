package dev.drover.transport.http;

import dev.drover.format.configuration.CheckEndpoint;
import dev.drover.model.config.CheckConfig;
import io.netty.handler.codec.http.DefaultFullHttpRequest;
import io.netty.handler.codec.http.HttpHeaders;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpVersion;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;

/** Creates the request of an HTTP check. */
final class CheckRequest {
  private CheckRequest() {}

  static HttpRequest create(CheckConfig check, CheckEndpoint endpoint) throws CheckFailure {
    var request =
        new DefaultFullHttpRequest(HttpVersion.HTTP_1_1, HttpMethod.GET, endpoint.target());
    HttpHeaders headers = request.headers();
    headers.set("Host", hostOf(check, endpoint)).set("Connection", "close");
    String json = check.requestBody().orElse(null);
    if (json != null) {
      int length = request.content().writeCharSequence(json, StandardCharsets.UTF_8);
      request.setMethod(HttpMethod.POST);
      headers.set("Content-Type", "application/json").set("Content-Length", length);
    }
    Map<String, String> added = check.headers();
    findAuthorization(check.settings()).ifPresent(value -> added.put("Authorization", value));
    for (Map.Entry<String, String> header : added.entrySet()) {
      // Nothing has examined a value from a file yet.
      if (!header.getValue().matches("[ -~]+")) {
        throw new CheckFailure(
            "the header `%s` is not one line of ASCII".formatted(header.getKey()), "");
      }
      headers.set(header.getKey(), header.getValue().strip());
    }
    return request;
  }

  /** A server chooses its certificate and its site by the same name. */
  private static String hostOf(CheckConfig check, CheckEndpoint endpoint) {
    String name = check.settings().get("server-name");
    if (name == null) {
      return endpoint.authority();
    }
    return endpoint.port() == 443 ? name : name + ":" + endpoint.port();
  }

  private static Optional<String> findAuthorization(Map<String, String> settings) {
    String user = settings.get("user");
    if (user == null) {
      return Optional.ofNullable(settings.get("token")).map(token -> "Bearer " + token);
    }
    byte[] login =
        (user + ":" + settings.getOrDefault("password", "")).getBytes(StandardCharsets.UTF_8);
    return Optional.of("Basic " + Base64.getEncoder().encodeToString(login));
  }
}
