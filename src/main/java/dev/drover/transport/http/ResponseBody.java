package dev.drover.transport.http;

import dev.drover.format.JsonRpc;
import dev.drover.format.JsonScanner;
import dev.drover.model.config.CheckConfig;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.stream.Stream;

/** Reads the response to a check as it arrives, and keeps only what the check needs of it. */
public final class ResponseBody {
  /** As JSON, the few megabytes of a block's transactions can grow sixfold. */
  public static final int MAX_BYTES = 64 << 20;

  private static final int MAX_KEPT_BYTES = 64 << 10;

  private final ByteArrayOutputStream beginning = new ByteArrayOutputStream();
  private final JsonScanner scanner;
  private final boolean isNeeded;
  private long length;

  public ResponseBody(CheckConfig check) {
    isNeeded = check.readsResponse() || JsonRpc.isRequest(check.requestBody().orElse(""));
    scanner =
        new JsonScanner(
            Stream.concat(Stream.ofNullable(check.valuePointer()), JsonRpc.POINTERS.stream())
                .toList());
  }

  /** Reads the next part. */
  public synchronized void add(ByteBuffer part) {
    length += part.remaining();
    byte[] kept = new byte[Math.min(part.remaining(), MAX_KEPT_BYTES - beginning.size())];
    part.duplicate().get(kept);
    beginning.writeBytes(kept);
    if (isNeeded && !isTooLarge()) {
      scanner.read(part);
    }
  }

  /** Whether the result of the check depends on the body. */
  boolean isNeeded() {
    return isNeeded;
  }

  synchronized long length() {
    return length;
  }

  public synchronized boolean isTooLarge() {
    return isNeeded && length > MAX_BYTES;
  }

  /**
   * Returns a short body whole. Of a long one, returns the check's values, or else its beginning.
   */
  public synchronized String text() {
    String kept = beginning.toString(StandardCharsets.UTF_8);
    return length <= MAX_KEPT_BYTES ? kept : scanner.toExtract().orElse(kept);
  }
}
