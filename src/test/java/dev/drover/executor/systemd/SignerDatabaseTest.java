package dev.drover.executor.systemd;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.executor.signer.DatabaseProbe;
import dev.drover.levels.TestLevel;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Finds the databases of units and projects, with a real systemd and real engines. Another
 * container always has the database in {@code /run/chain/stray} open.
 */
@Tag(TestLevel.SYSTEMD)
class SignerDatabaseTest {
  private static final String CLIENT =
      """
      #!/bin/sh
      /bin/busybox mkdir -p "$GOLOOP_NODE_DIR/7e055e/db/7e055e"
      exec 3>>"$GOLOOP_NODE_DIR/7e055e/db/7e055e/LOCK"
      exec sleep 999
      """;
  private static final String PROJECT =
      """
      version: "3"
      services:
        node:
          image: busybox
          command: /client
          network_mode: none
          stop_grace_period: 0s
          environment: {GOLOOP_NODE_DIR: /data}
          volumes: ["/run/chain/own:/data", "/run/chain/client:/client"]
      """;
  private static final String OPTIONS =
      "--network none --stop-signal KILL -e GOLOOP_NODE_DIR=/data -v /run/chain/client:/client";

  @RegisterExtension static final LoneSystemd SYSTEMD = new LoneSystemd();

  @BeforeAll
  static void startEnginesAndAnotherClient() throws Exception {
    runInside(Path.of("src/test/lab/bin/container-engines").toAbsolutePath().toString());
    Path chain = Files.createDirectory(SYSTEMD.runDirectory().resolve("chain"));
    Files.writeString(chain.resolve("client"), CLIENT);
    Files.writeString(chain.resolve("docker-compose.yml"), PROJECT);
    Files.writeString(chain.resolve("variables"), "GOLOOP_NODE_DIR=/run/chain/own\n");
    // The directory /run allows no programs.
    runInside("mount -o remount,exec /run; chmod +x /run/chain/client");
    runInside("docker run -d " + OPTIONS + " -v /run/chain/stray:/data busybox /client");
    awaitDatabase("stray");
  }

  @AfterEach
  void stopClient() throws Exception {
    runInside(
        """
        systemctl stop client || true
        for engine in docker podman; do
          $engine ps -aq --filter name=client | xargs -r $engine rm -f
        done
        rm -rf /run/chain/own
        """);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          EnvironmentFile=/run/chain/variables | /run/chain/client                            | /run/chain/own
          Type=simple  | /usr/bin/docker run --name client OPTIONS busybox /client            | /data of its container
          Type=oneshot | /usr/bin/podman run -d --name client OPTIONS busybox /client         | /data of its container
          Type=oneshot | /usr/bin/docker-compose -p client -f /run/chain/docker-compose.yml up -d | /data of its container
          """)
  void findsTheDatabaseOfAUnit(String setting, String command, String shown) throws Exception {
    Files.writeString(
        SYSTEMD.runDirectory().resolve("systemd/system/client.service"),
        "[Service]\nRemainAfterExit=yes\nKillSignal=SIGKILL\n%s\nExecStart=%s\n"
            .formatted(setting, command.replace("OPTIONS", OPTIONS + " -v /run/chain/own:/data")));
    runInside("mkdir /run/chain/own; systemctl daemon-reload; systemctl start client");

    assertFound("systemd:client", shown);
  }

  @Test
  void findsTheDatabaseOfAProject() throws Exception {
    runInside("docker-compose -p client -f /run/chain/docker-compose.yml up -d");

    assertFound("compose:client", "/data of its container");
  }

  private static void assertFound(String agent, String shown) throws Exception {
    awaitDatabase("own");
    String output =
        runInside(
            "%s -cp '%s' %s %s /run/chain/own /run/chain/stray"
                .formatted(
                    Path.of(System.getProperty("java.home"), "bin/java"),
                    System.getProperty("java.class.path"),
                    DatabaseProbe.class.getName(),
                    agent));

    assertThat(output)
        .contains(
            "/run/chain/own: confirmed; passed",
            "/run/chain/stray: elsewhere %s; the signer would have its database in /run/chain/own"
                .formatted(shown));
  }

  private static void awaitDatabase(String name) throws Exception {
    runInside(
        "until [ -e /run/chain/%s/7e055e/db/7e055e/LOCK ]; do sleep 0.1; done".formatted(name));
  }

  private static String runInside(String script) throws Exception {
    Process process =
        new ProcessBuilder(
                "nsenter", "-t", SYSTEMD.pid(), "--all", "timeout", "120", "sh", "-ec", script)
            .redirectErrorStream(true)
            .start();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8).strip();
    assertThat(process.waitFor()).as(output).isZero();
    return output;
  }
}
