package dev.drover.daemon.metrics;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.drover.executor.process.TimeLimitedProgram;
import dev.drover.levels.TestLevel;
import dev.drover.transport.TestPorts;
import dev.drover.transport.http.HttpServer;
import dev.drover.transport.http.HttpServer.Response;
import dev.drover.waiting.Waiting;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks the alerts and the dashboard in {@code packaging/} with Prometheus' own programs. */
@Tag(TestLevel.REAL)
class MonitoringFilesTest {
  private static final Pattern METRIC = Pattern.compile("\\b(?:drover|ha_cluster)_[a-z_]+");
  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  private static SampleMetrics sample;
  private static String metrics;

  @BeforeAll
  static void writeMetrics() throws Exception {
    sample = new SampleMetrics();
    sample.causeTrouble();
    metrics = sample.scrape();
  }

  @AfterAll
  static void close() {
    sample.close();
  }

  private static Set<String> metricsIn(String text) {
    Set<String> names = new TreeSet<>();
    Matcher matcher = METRIC.matcher(text);
    while (matcher.find()) {
      names.add(matcher.group());
    }
    return names;
  }

  @ParameterizedTest
  @ValueSource(strings = {"prometheus-alerts.yaml", "grafana-dashboard.json"})
  void nameOnlyMetricsThatExist(String file) throws IOException {
    Set<String> unknown = metricsIn(Files.readString(Path.of("packaging", file)));
    assertFalse(unknown.isEmpty());
    unknown.removeAll(metricsIn(metrics));
    assertEquals(Set.of(), unknown);
  }

  private static Path installedProgram(String name) {
    Path program = Path.of("/usr/bin", name);
    assumeTrue(Files.isExecutable(program), "`apt-get install prometheus` has not been run");
    return program;
  }

  private static TimeLimitedProgram.Result promtool(String input, String... arguments)
      throws Exception {
    List<String> command = new ArrayList<>(List.of(arguments));
    command.add(0, installedProgram("promtool").toString());
    return TimeLimitedProgram.run(command, input.getBytes(StandardCharsets.UTF_8), TIMEOUT);
  }

  @Test
  void metricsFollowTheConventions() throws Exception {
    assertEquals(
        "ha_cluster_pacemaker_fail_count non-histogram and non-summary metrics should not have \"_count\" suffix",
        promtool(metrics, "check", "metrics").output(),
        "only a name that comes from ha_cluster_exporter");
  }

  @Test
  void alertsFireWhenTheyShould() throws Exception {
    for (List<String> arguments :
        List.of(
            List.of("check", "rules", "packaging/prometheus-alerts.yaml"),
            List.of("test", "rules", "src/test/prometheus/alerts-test.yaml"))) {
      TimeLimitedProgram.Result result = promtool("", arguments.toArray(String[]::new));
      assertEquals(0, result.exitCode(), result.output());
    }
  }

  /** Lets Prometheus read the metrics over HTTP, and evaluate the alerts. */
  @Test
  void prometheusReadsMetricsAndRaisesAlerts(@TempDir Path folder) throws Exception {
    Path program = installedProgram("prometheus");
    int port = TestPorts.reserve(1);
    try (HttpServer server =
        new HttpServer(
            new InetSocketAddress(InetAddress.getLoopbackAddress(), 0),
            path -> new Response(200, NodeMetrics.CONTENT_TYPE, metrics),
            error -> {})) {
      Path configuration = folder.resolve("prometheus.yml");
      Files.writeString(
          configuration,
          """
          global: {scrape_interval: 1s, evaluation_interval: 1s}
          rule_files: ['%s']
          scrape_configs:
            - job_name: drover
              static_configs: [{targets: ['127.0.0.1:%d']}]
          """
              .formatted(
                  Path.of("packaging/prometheus-alerts.yaml").toAbsolutePath(),
                  server.boundAddress().getPort()));
      Process prometheus =
          new ProcessBuilder(
                  program.toString(),
                  "--config.file=" + configuration,
                  "--storage.tsdb.path=" + folder.resolve("data"),
                  "--web.listen-address=127.0.0.1:" + port)
              .redirectErrorStream(true)
              .redirectOutput(folder.resolve("log").toFile())
              .start();
      try {
        Waiting.await()
            .atMost(TIMEOUT)
            .ignoreExceptions()
            .untilAsserted(() -> {
              String alerts = query(port, "ALERTS{alertname='DroverResourceFailed'}");
              assertTrue(alerts.contains("\"resource\":\"web\""), alerts);
            });
      } finally {
        prometheus.destroyForcibly().waitFor();
      }
    }
  }

  private static String query(int port, String expression)
      throws IOException, InterruptedException {
    URI uri =
        URI.create(
            "http://127.0.0.1:%d/api/v1/query?query=%s"
                .formatted(port, URLEncoder.encode(expression, StandardCharsets.UTF_8)));
    return HttpClient.newHttpClient()
        .send(HttpRequest.newBuilder(uri).build(), BodyHandlers.ofString())
        .body();
  }
}
