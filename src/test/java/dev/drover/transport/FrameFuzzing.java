package dev.drover.transport;

import dev.drover.daemon.messaging.MessageAuthorization;
import dev.drover.protocol.ClusterMessage;
import dev.drover.protocol.MessageCodec;
import dev.drover.transport.peer.PeerIdentity;
import dev.drover.transport.peer.PeerRole;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import java.io.IOException;
import java.util.Arrays;

/** Reads bytes as a node does that receives them. */
public final class FrameFuzzing {
  private static final PeerIdentity SENDER = new PeerIdentity("shop", PeerRole.WORKER, "box");

  private FrameFuzzing() {}

  /**
   * Returns whether the input contains a valid message. A changed frame seldom has the right
   * length, so input that begins with a letter is one message, of the kind 1 for {@code A}.
   */
  public static boolean accepts(byte[] input) {
    if (input.length > 0 && input[0] >= 'A') {
      return accepts(new Frame(input[0] - 'A' + 1, Arrays.copyOfRange(input, 1, input.length)));
    }
    EmbeddedChannel channel = new EmbeddedChannel(new FrameCodec(1024));
    boolean isAccepted = false;
    try {
      channel.writeInbound(Unpooled.wrappedBuffer(input, 0, input.length / 2));
      channel.writeInbound(
          Unpooled.wrappedBuffer(input, input.length / 2, input.length - input.length / 2));
      channel.finish();
      for (Frame frame = channel.readInbound(); frame != null; frame = channel.readInbound()) {
        isAccepted |= accepts(frame);
      }
    } catch (FrameCodec.ProtocolViolationException rejected) {
      channel.close();
    }
    return isAccepted;
  }

  private static boolean accepts(Frame frame) {
    try {
      ClusterMessage message = MessageCodec.decodeMessage(frame.kind(), frame.payload());
      MessageAuthorization.rejectionReason(SENDER, message);
      MessageCodec.encode(message);
      return true;
    } catch (IOException rejected) {
      return false;
    }
  }
}
