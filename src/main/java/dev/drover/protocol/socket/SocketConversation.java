package dev.drover.protocol.socket;

import java.io.EOFException;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Sends and receives lists of texts over a socket, within limits of size and time. A list is the
 * number of its texts, and then the length and the UTF-8 bytes of each.
 */
final class SocketConversation implements AutoCloseable {
  private static final int MAX_BYTES = 8 << 20;
  private static final int MAX_TEXTS = 100_000;

  private final SocketChannel channel;
  private final Selector selector;
  private long deadline;

  /** Starts a conversation. The caller still has to close the channel. */
  SocketConversation(SocketChannel channel) throws IOException {
    this.channel = channel;
    channel.configureBlocking(false);
    selector = Selector.open();
  }

  void send(List<String> texts, Duration timeout) throws IOException {
    deadline = System.nanoTime() + timeout.toNanos();
    List<byte[]> encoded = new ArrayList<>();
    int size = 0;
    for (String text : texts) {
      byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
      encoded.add(bytes);
      size += checkSize(bytes.length, MAX_BYTES - size);
    }
    ByteBuffer buffer = ByteBuffer.allocate(size + Integer.BYTES * (1 + texts.size()));
    buffer.putInt(texts.size());
    for (byte[] bytes : encoded) {
      buffer.putInt(bytes.length).put(bytes);
    }
    buffer.flip();
    while (buffer.hasRemaining()) {
      if (channel.write(buffer) == 0) {
        await(SelectionKey.OP_WRITE);
      }
    }
  }

  /** Receives a list of at least one text. */
  List<String> receive(Duration timeout) throws IOException {
    deadline = System.nanoTime() + timeout.toNanos();
    int count = read(Integer.BYTES).getInt(0);
    if (count < 1 || count > MAX_TEXTS) {
      throw new IOException("found " + count + " texts, expected 1 to " + MAX_TEXTS);
    }
    List<String> texts = new ArrayList<>();
    for (int size = 0; texts.size() < count; ) {
      int length = checkSize(read(Integer.BYTES).getInt(0), MAX_BYTES - size);
      size += length;
      texts.add(new String(read(length).array(), StandardCharsets.UTF_8));
    }
    return texts;
  }

  /**
   * Whether the other side has closed the socket. Call it only while that side has to be silent.
   */
  boolean isClosedByPeer() {
    try {
      return channel.read(ByteBuffer.allocate(1)) < 0;
    } catch (IOException reset) {
      return true;
    }
  }

  private static int checkSize(int size, int remaining) throws IOException {
    if (size < 0 || size > remaining) {
      throw new IOException("the message is longer than " + (MAX_BYTES >> 20) + " MiB");
    }
    return size;
  }

  private ByteBuffer read(int length) throws IOException {
    ByteBuffer buffer = ByteBuffer.allocate(length);
    while (buffer.hasRemaining()) {
      int count = channel.read(buffer);
      if (count < 0) {
        throw new EOFException("the connection was closed");
      } else if (count == 0) {
        await(SelectionKey.OP_READ);
      }
    }
    return buffer;
  }

  private void await(int operation) throws IOException {
    long millis = (deadline - System.nanoTime()) / 1_000_000;
    if (millis <= 0) {
      throw new SocketTimeoutException("timed out");
    } else if (Thread.currentThread().isInterrupted()) {
      throw new InterruptedIOException("interrupted");
    }
    channel.register(selector, operation);
    selector.select(millis);
    selector.selectedKeys().clear();
  }

  @Override
  public void close() throws IOException {
    selector.close();
  }
}
