package dev.drover.format;

import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Recognizes the requests and errors of JSON-RPC, whose servers report errors with status 200. */
public final class JsonRpc {
  private static final String CODE = "/code";

  /** The number of responses in a batch that are examined. */
  private static final int MAX_BATCH_SIZE = 20;

  private static final List<String> ERRORS =
      Stream.concat(
              Stream.of("/error"),
              IntStream.range(0, MAX_BATCH_SIZE).mapToObj(i -> "/" + i + "/error"))
          .toList();

  /** The places in a response that {@link #findError} reads. */
  public static final List<String> POINTERS =
      ERRORS.stream().flatMap(error -> Stream.of(error, error + CODE)).toList();

  private JsonRpc() {}

  /** Returns whether a text is a request, or a batch of requests. */
  public static boolean isRequest(String json) {
    return JsonValues.contains(json, "/method") || JsonValues.contains(json, "/0/method");
  }

  /** Describes the first error in a response by its code. The server's message is left out. */
  public static Optional<String> findError(String response) {
    JsonScanner scanner = JsonScanner.of(response, POINTERS);
    return ERRORS.stream()
        .filter(error -> scanner.find(error).isPresent())
        .findFirst()
        .map(error -> describe(scanner, error));
  }

  private static String describe(JsonScanner response, String error) {
    return response
        .find(error + CODE)
        .map(JsonScanner.Value::text)
        .filter(code -> code.matches("-?\\d{1,10}"))
        .map(code -> "the response is the JSON-RPC error " + code)
        .orElse("the response is a JSON-RPC error");
  }
}
