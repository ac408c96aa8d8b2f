package dev.drover.daemon.core;

import dev.drover.transport.peer.SiteConfiguration;
import dev.drover.transport.tls.TlsCredentials;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;

/** Reloads this node's certificate when its files change, and logs files that are invalid. */
public final class CertificateReloader {
  private static final Duration CHECK_INTERVAL = Duration.ofSeconds(2);

  private final TlsCredentials credentials;
  private final InstantSource clock;
  private final DaemonLogger daemonLogger;
  private String lastProblem = "";

  private CertificateReloader(
      TlsCredentials credentials, InstantSource clock, DaemonLogger daemonLogger) {
    this.credentials = credentials;
    this.clock = clock;
    this.daemonLogger = daemonLogger;
  }

  /**
   * Reads a node's certificate, and checks its files for changes from then on.
   *
   * @throws IOException if the files are invalid now
   */
  public static TlsCredentials readAndWatch(
      SiteConfiguration.TlsFiles files, NodeEventLoop loop, DaemonLogger daemonLogger)
      throws IOException {
    TlsCredentials credentials = TlsCredentials.read(files);
    CertificateReloader certificateReloader =
        new CertificateReloader(credentials, InstantSource.system(), daemonLogger);
    loop.repeat(CHECK_INTERVAL, certificateReloader::check);
    return credentials;
  }

  private void check() {
    try {
      if (credentials.reloadIfChanged(clock.instant())) {
        lastProblem = "";
        daemonLogger.log("loaded the renewed certificate");
      }
    } catch (IOException e) {
      logOnce("ignoring the changed certificate files: " + e.getMessage());
    }
  }

  /** Logs a problem only once, because each check finds it again. */
  private void logOnce(String line) {
    if (!line.equals(lastProblem)) {
      lastProblem = line;
      daemonLogger.warn(line);
    }
  }
}
