package dev.drover.executor.systemd;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Runs a real systemd in namespaces of its own for the tests of a class. Needs root. */
final class LoneSystemd implements BeforeAllCallback, AfterAllCallback {
  private Process process;
  private String pid;

  @Override
  public void beforeAll(ExtensionContext context) throws IOException {
    process = new ProcessBuilder("src/test/lab/bin/lone-systemd").start();
    pid = process.inputReader(UTF_8).readLine();
    assumeFalse(pid.startsWith("skipped"), pid);
  }

  @Override
  public void afterAll(ExtensionContext context) throws IOException, InterruptedException {
    process.getOutputStream().close();
    assertTrue(process.waitFor(30, TimeUnit.SECONDS));
  }

  String pid() {
    return pid;
  }

  /** Returns the path by which its {@code /run} is reached from outside. */
  Path runDirectory() {
    return Path.of("/proc", pid, "root/run");
  }

  String busAddress() {
    return "unix:path=" + runDirectory().resolve("dbus/system_bus_socket");
  }
}
