package dev.drover.simulator.page;

import dev.drover.controller.transition.RecordedResourceNames;
import dev.drover.model.plan.ClusterAssessment;
import dev.drover.model.plan.ResourceAssessment;
import dev.drover.simulator.page.Timeline.NodeRow;
import dev.drover.simulator.page.Timeline.ServiceRow;
import dev.drover.simulator.page.Timeline.Span;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Turns changes of nodes and services into spans of time. */
final class TimelineRecorder {
  /** The spans of one node or service. */
  private static final class Track {
    private final List<Span> spans = new ArrayList<>();
    private @Nullable String state;
    private @Nullable String cause;
    private long since;

    void endSpan(int period, @Nullable Long time) {
      if (time == null || time > since) {
        spans.add(new Span(period, since, time, state, cause));
      }
    }
  }

  /**
   * What the configuration says about a service: the outermost resource around it, and its kind.
   */
  private record ConfiguredService(String group, boolean isFencingDevice) {}

  private final List<Long> periodStarts = new ArrayList<>();
  private final Map<String, Track> nodes = new LinkedHashMap<>();
  private final Map<String, Map<String, Track>> services = new LinkedHashMap<>();

  /** The configured services by name, in the order of the configuration. */
  private final Map<String, ConfiguredService> configured = new LinkedHashMap<>();

  /** Ends the current period, if there is one, and starts the next. */
  void startPeriod(long time) {
    endPeriod();
    periodStarts.add(time);
    for (Track track : allTracks()) {
      track.since = time;
      track.cause = null;
    }
  }

  private void endPeriod() {
    if (!periodStarts.isEmpty()) {
      allTracks().forEach(track -> track.endSpan(periodStarts.size() - 1, null));
    }
  }

  private List<Track> allTracks() {
    List<Track> tracks = new ArrayList<>(nodes.values());
    services.values().forEach(each -> tracks.addAll(each.values()));
    return tracks;
  }

  /** Adds the resources of an assessment, so that their services appear in this order. */
  void addResources(ClusterAssessment assessment) {
    RecordedResourceNames names = new RecordedResourceNames(assessment);
    for (ResourceAssessment root : assessment.resources()) {
      for (ResourceAssessment primitive : root.primitives().toList()) {
        configured.putIfAbsent(
            names.agentName(primitive.id()),
            new ConfiguredService(
                root.baseName(), primitive.agent() != null && primitive.agent().isFenceDevice()));
      }
    }
  }

  void setNodeState(long time, String node, String state) {
    set(nodes.computeIfAbsent(node, name -> createTrack()), time, state, null);
  }

  /**
   * Sets where services run.
   *
   * @param running the role of each service on each node, in words
   * @param cause what changed it; null at the start
   */
  void setServices(long time, Map<String, Map<String, String>> running, @Nullable String cause) {
    running.forEach((node, roles) -> {
      nodes.computeIfAbsent(node, name -> createTrack());
      Map<String, Track> tracks = services.computeIfAbsent(node, name -> new LinkedHashMap<>());
      roles.keySet().forEach(service -> tracks.computeIfAbsent(service, n -> createTrack()));
      tracks.forEach((service, track) -> set(track, time, roles.get(service), cause));
    });
  }

  private void set(Track track, long time, @Nullable String state, @Nullable String cause) {
    if (!Objects.equals(track.state, state)) {
      track.endSpan(periodStarts.size() - 1, time);
      track.state = state;
      track.cause = cause;
      track.since = time;
    }
  }

  /** Creates the track of something that was not there before. */
  private Track createTrack() {
    Track track = new Track();
    for (int period = 0; period < periodStarts.size(); period++) {
      track.since = periodStarts.get(period);
      if (period < periodStarts.size() - 1) {
        track.endSpan(period, null);
      }
    }
    return track;
  }

  /**
   * Ends the last period.
   *
   * @return a row for each node, and one for the services that never ran
   */
  List<NodeRow> finish() {
    Map<String, Track> neverRan = new LinkedHashMap<>();
    configured.keySet().stream()
        .filter(service -> services.values().stream().noneMatch(each -> each.containsKey(service)))
        .forEach(service -> neverRan.put(service, createTrack()));
    services.put("", neverRan);
    endPeriod();
    List<NodeRow> rows = new ArrayList<>();
    nodes.forEach((name, track) ->
        rows.add(new NodeRow(name, track.spans, toRows(services.getOrDefault(name, Map.of())))));
    if (!neverRan.isEmpty()) {
      rows.add(new NodeRow("", List.of(), toRows(neverRan)));
    }
    return List.copyOf(rows);
  }

  private List<ServiceRow> toRows(Map<String, Track> tracks) {
    List<ServiceRow> rows = new ArrayList<>();
    configured.forEach((name, service) -> {
      Track track = tracks.get(name);
      if (track != null) {
        rows.add(new ServiceRow(name, service.group, service.isFencingDevice, track.spans));
      }
    });
    tracks.forEach((name, track) -> {
      if (!configured.containsKey(name)) {
        rows.add(new ServiceRow(name, name, false, track.spans));
      }
    });
    return rows;
  }
}
