package dev.drover.daemon.core;

import dev.drover.transport.peer.SiteConfiguration;

/** Creates the contexts of daemons whose nodes were never changed. */
public final class TestContexts {
  private TestContexts() {}

  public static NodeContext of(
      SiteConfiguration site, NodeEventLoop loop, Machine machine, DaemonLogger logger) {
    return new NodeContext(new NodeDirectory(site, logger), loop, machine, logger);
  }
}
