package dev.drover.transport.tls;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.raft.ratis.RatisServer;
import dev.drover.transport.ConnectionFactory;
import io.netty.handler.ssl.util.BouncyCastleUtil;
import org.junit.jupiter.api.Test;

/** Fails if an upgrade of Netty or Ratis renames what {@link NettyProviders} sets. */
class NettyProvidersTest {

  @Test
  void neitherCopyOfNettyUsesBouncyCastle() throws ClassNotFoundException {
    Class.forName(ConnectionFactory.class.getName());
    Class.forName(RatisServer.class.getName());

    assertThat(BouncyCastleUtil.isBcProvAvailable()).isFalse();
    assertThat(BouncyCastleUtil.isBcPkixAvailable()).isFalse();
    assertThat(
            org.apache.ratis.thirdparty.io.netty.handler.ssl.util.BouncyCastleUtil
                .isBcPkixAvailable())
        .isFalse();
  }
}
