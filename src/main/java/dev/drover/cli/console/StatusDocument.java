package dev.drover.cli.console;

import dev.drover.protocol.MessageCodec;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The parts of the JSON of {@code drover status} that the overview reads. The fields are those of
 * docs/schema/status-output.schema.json.
 */
record StatusDocument(
    Assessment status,
    List<Daemon> daemons,
    @Nullable List<Problem> problems,
    @Nullable List<NotRunning> notRunning,
    @Nullable List<Change> serviceChanges,
    @Nullable Readiness readiness) {

  record Assessment(List<Node> nodes, List<Resource> resources) {}

  record Node(String name, boolean online, @Nullable String unclean) {}

  record Daemon(String node, String state, @Nullable List<Link> links) {}

  record Link(String since) {}

  record Problem(
      String id,
      String severity,
      @Nullable String subject,
      String sentence,
      @Nullable String command) {}

  record NotRunning(String resource, boolean isStarting, @Nullable Boolean lacksPromotion) {}

  record Change(String service, String at) {}

  record Readiness(
      String state,
      String sentence,
      @Nullable String limitation,
      List<Risk> risks,
      List<ServiceReadiness> services) {}

  record Risk(
      String id,
      List<String> services,
      String sentence,
      @Nullable String remedy,
      @Nullable String command) {}

  record ServiceReadiness(
      String name,
      boolean isAtRisk,
      boolean isRunning,
      boolean needsFailover,
      boolean isComplete,
      List<Prediction> faults,
      @Nullable Takeover takeover) {}

  record Prediction(String fault, String node, String result, @Nullable String cause) {}

  record Takeover(
      String node, @Nullable String lastRun, boolean hasFailed, @Nullable String sentence) {}

  record Resource(
      String id,
      String name,
      String kind,
      @Nullable String agent,
      @Nullable String targetRole,
      @Nullable Map<String, String> activeOn,
      @Nullable String underWay,
      @Nullable List<String> flags,
      @Nullable List<Resource> members) {
    boolean has(String flag) {
      return all(flags).anyMatch(flag::equals);
    }

    /** Returns the role on each node on which this resource is active. */
    Map<String, String> roles() {
      return activeOn == null ? Map.of() : activeOn;
    }

    Stream<Resource> selfAndDescendants() {
      return Stream.concat(Stream.of(this), all(members).flatMap(Resource::selfAndDescendants));
    }

    /** Omits stopped orphans, which are only remnants of the operation history. */
    List<Resource> primitives() {
      return selfAndDescendants()
          .filter(part -> part.kind.equals("primitive"))
          .filter(part -> !part.has("orphan") || !part.roles().isEmpty())
          .toList();
    }
  }

  static StatusDocument read(String json) throws IOException {
    return MessageCodec.fromJson(json.getBytes(StandardCharsets.UTF_8), StatusDocument.class);
  }

  /** Returns the items of a list, which the JSON omits if it is empty. */
  static <T> Stream<T> all(@Nullable List<T> items) {
    return items == null ? Stream.empty() : items.stream();
  }

  /** Returns the outermost resources, except fencing devices. */
  List<Resource> services() {
    return status.resources.stream()
        .filter(resource ->
            resource.primitives().stream()
                .anyMatch(part -> part.agent == null || !part.agent.startsWith("stonith:")))
        .toList();
  }

  Optional<Daemon> findUnreachableDaemon(String node) {
    return daemons.stream()
        .filter(daemon -> daemon.node.equals(node) && daemon.state.equals("not reached"))
        .findFirst();
  }
}
