package dev.drover.daemon.simulation.cases;

import static org.assertj.core.api.Assertions.assertThat;

import dev.drover.daemon.simulation.DaemonProcess;
import dev.drover.daemon.simulation.SimulatedCluster;
import dev.drover.executor.tools.ToolRequestFolder.AgentToolResponse;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;

/** Calls {@code drover_eligibility} for {@code db}, as its agent on a simulated machine would. */
record EligibilityTool(SimulatedCluster cluster, String node) {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final Duration STEP = Duration.ofMillis(1);

  /** What a query has printed. */
  record Reading(String version, List<String> marked) {}

  static Map<String, String> writing(String version, String nodes) {
    return Map.of("do", "eligibility-write", "resource", "db", "version", version, "value", nodes);
  }

  AgentToolResponse query() {
    return call(Map.of("do", "eligibility-query", "resource", "db"));
  }

  Reading read() {
    List<String> words = List.of(outputOf(query()).split(" "));
    return new Reading(words.get(0), words.subList(1, words.size()));
  }

  AgentToolResponse write(String version, String nodes) {
    return call(writing(version, nodes));
  }

  /** Writes the present record with a note. */
  AgentToolResponse writeNote(String nodes, String note) {
    Map<String, String> request = new HashMap<>(writing(read().version(), nodes));
    request.put("note", note);
    return call(request);
  }

  AgentToolResponse delete(String version) {
    return call(Map.of("do", "eligibility-delete", "resource", "db", "version", version));
  }

  /** Replaces the marks of the present record, and returns the new version. */
  String mark(String nodes) {
    return outputOf(write(read().version(), nodes));
  }

  CompletableFuture<AgentToolResponse> begin(Map<String, String> request) {
    DaemonProcess process = Objects.requireNonNull(cluster.machine(node).process());
    CompletableFuture<AgentToolResponse> response = new CompletableFuture<>();
    process.networkThread.execute(
        () -> process.toolHandler.handleRequest(request, response::complete));
    return response;
  }

  /** Returns in the millisecond of the response. */
  AgentToolResponse await(CompletableFuture<AgentToolResponse> response) {
    Duration end = cluster.time.now().plus(TIMEOUT);
    while (!response.isDone()) {
      assertThat(cluster.time.now()).as("the time without a response").isLessThan(end);
      cluster.time.runFor(STEP);
    }
    return response.join();
  }

  private AgentToolResponse call(Map<String, String> request) {
    return await(begin(request));
  }

  private static String outputOf(AgentToolResponse response) {
    assertThat(response.exitCode()).as(response.text()).isZero();
    return response.text();
  }
}
