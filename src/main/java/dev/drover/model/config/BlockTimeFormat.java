package dev.drover.model.config;

import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The way in which the clients of a blockchain report the time of their newest block. */
public enum BlockTimeFormat {
  /** Microseconds since 1970. */
  ICON("/result/time_stamp", "{\"jsonrpc\":\"2.0\",\"id\":1,\"method\":\"icx_getLastBlock\"}"),

  /** A date and time according to RFC 3339. */
  COMETBFT("/result/sync_info/latest_block_time", null),

  /** The number of a slot, which counts from the chain's genesis. */
  ETHEREUM("/data/header/message/slot", null);

  private final String pointer;
  private final @Nullable String request;

  BlockTimeFormat(String pointer, @Nullable String request) {
    this.pointer = pointer;
    this.request = request;
  }

  /** Returns the format that a value of the key {@code block-time} names. */
  public static Optional<BlockTimeFormat> find(@Nullable String name) {
    return Stream.of(values())
        .filter(format -> format.name().toLowerCase(Locale.ROOT).equals(name))
        .findFirst();
  }

  /** Returns the JSON pointer of the time in a client's response. */
  String pointer() {
    return pointer;
  }

  /** Returns the JSON that asks a client for its newest block; null if a GET does. */
  @Nullable String request() {
    return request;
  }
}
