package dev.drover.format;

import java.util.Optional;

/** Recognizes the requests and errors of JSON-RPC, whose servers report errors with status 200. */
public final class JsonRpc {
  private static final String ERROR = "/error";

  /** The number of responses in a batch that are examined. */
  private static final int MAX_BATCH_SIZE = 20;

  private JsonRpc() {}

  /** Returns whether a text is a request, or a batch of requests. */
  public static boolean isRequest(String json) {
    return JsonValues.contains(json, "/method") || JsonValues.contains(json, "/0/method");
  }

  /** Describes the first error in a response by its code. The server's message is left out. */
  public static Optional<String> findError(String response) {
    if (!response.stripLeading().startsWith("[")) {
      return findError(response, ERROR);
    }
    Optional<String> error = Optional.empty();
    for (int i = 0; i < MAX_BATCH_SIZE && error.isEmpty(); i++) {
      error = findError(response, "/" + i + ERROR);
    }
    return error;
  }

  private static Optional<String> findError(String response, String pointer) {
    if (!JsonValues.contains(response, pointer)) {
      return Optional.empty();
    }
    return Optional.of(
        JsonValues.find(response, pointer + "/code")
            .filter(code -> code.matches("-?\\d{1,10}"))
            .map(code -> "the response is the JSON-RPC error " + code)
            .orElse("the response is a JSON-RPC error"));
  }
}
