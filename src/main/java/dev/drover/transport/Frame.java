package dev.drover.transport;

import java.util.Arrays;

/** A kind of message, which both sides have agreed on, and its payload. */
public final class Frame {
  /** The kind of a heartbeat, whose payload only {@link MutualContacts} reads. */
  public static final int HEARTBEAT = 0;

  private static final Frame HEARTBEAT_FRAME = new Frame(HEARTBEAT, new byte[0]);

  private final int kind;
  private final byte[] payload;

  /**
   * Creates a frame.
   *
   * @param kind 0 to 65535; 0 is a heartbeat
   * @param payload is not copied, so the caller must not change it afterwards
   * @throws IllegalArgumentException if the kind is out of range
   */
  public Frame(int kind, byte[] payload) {
    if (kind < 0 || kind > 0xFFFF) {
      throw new IllegalArgumentException("kind `" + kind + "`: expected 0 to 65535");
    }
    this.kind = kind;
    this.payload = payload;
  }

  /** Returns the heartbeat. The first one shows the dialing side that it was admitted. */
  public static Frame heartbeat() {
    return HEARTBEAT_FRAME;
  }

  /** Returns the kind, 0 to 65535. */
  public int kind() {
    return kind;
  }

  /** Returns the payload without copying it. */
  public byte[] payload() {
    return payload;
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof Frame frame
        && kind == frame.kind
        && Arrays.equals(payload, frame.payload);
  }

  @Override
  public int hashCode() {
    return 31 * kind + Arrays.hashCode(payload);
  }

  /** Returns the size of the payload, but not its content, which may be secret. */
  @Override
  public String toString() {
    return "Frame[kind=" + kind + ", " + payload.length + " bytes]";
  }
}
