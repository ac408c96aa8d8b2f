package dev.drover.cli.console;

import dev.drover.cli.common.DecisionFolding;
import dev.drover.cli.common.DecisionFolding.Series;
import dev.drover.cli.console.Route.Parameters;
import dev.drover.cli.console.Route.RejectedRequestException;
import dev.drover.client.ClusterAccess;
import dev.drover.client.RecordingClient;
import dev.drover.format.InputException;
import dev.drover.format.StatePositionFinder;
import dev.drover.format.report.SubjectExplanationReport;
import dev.drover.format.report.SubjectExplanationReport.ReportForm;
import dev.drover.format.yaml.ProblemCollector;
import dev.drover.format.yaml.YamlNode;
import dev.drover.format.yaml.YamlNodes;
import dev.drover.format.yaml.YamlTreeReader;
import dev.drover.model.Role;
import dev.drover.model.plan.Decision;
import dev.drover.model.plan.SubjectExplanation;
import dev.drover.model.status.InstanceName;
import dev.drover.recording.RecordingList;
import dev.drover.recording.RecordingSummary;
import dev.drover.replay.RecordingReplay;
import dev.drover.simulator.page.HistoryTimeline;
import dev.drover.simulator.page.Placement;
import dev.drover.transport.http.HttpServer.Response;
import dev.drover.transport.peer.SiteConfiguration;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Replays a few recorded decisions at a time, for the timeline and its explanations. Thread-safe.
 */
final class DecisionHistory implements AutoCloseable {
  private static final int PAGE_SIZE = 5;
  private static final int MAX_KEPT_DECISIONS = 2 * PAGE_SIZE;

  private record Source(RecordingClient client, RecordingReplay replay) {}

  private final SiteConfiguration site;
  private final StatusWatcher watcher;

  /** The least recently used first. */
  private final Map<RecordingSummary, Decision> replayed = new LinkedHashMap<>(16, 0.75f, true);

  private volatile List<RecordingSummary> listed = List.of();

  /** Connects to all members, and so only once the history is opened. */
  private volatile @Nullable Source source;

  DecisionHistory(SiteConfiguration site, StatusWatcher watcher) {
    this.site = site;
    this.watcher = watcher;
  }

  /** Shows the last decisions that change a node or resource, or those before a given one. */
  Response show(Parameters parameters) throws IOException, InputException {
    Predicate<String> isWanted = parameters.filter();
    // The status is read first, because later decisions may change what it shows.
    YamlNode status =
        YamlTreeReader.parse(
            Objects.requireNonNullElse(watcher.current().json(), "{}"),
            new ProblemCollector("the status"));
    RecordingList list = source().client().list(Instant.EPOCH, findUnreachable(status));
    Map<RecordingSummary, Series> counts = DecisionFolding.countRepetitions(list.recordings());
    counts.keySet().removeIf(each -> each.changeCount() == 0);
    List<RecordingSummary> all = List.copyOf(counts.keySet());
    listed = all;
    String before = parameters.find("before");
    String until = parameters.find("until");
    long end = until == null ? Long.MAX_VALUE : Long.parseLong(until);
    counts.keySet().removeIf(each -> each.time().toEpochMilli() > end);
    counts.keySet().removeIf(each -> each.subjects().stream().noneMatch(isWanted));
    if (parameters.find("fold") != null) {
      DecisionFolding.foldRecurrences(counts);
    }
    List<RecordingSummary> matching =
        all.subList(0, before == null ? all.size() : all.indexOf(find(before))).stream()
            .filter(counts::containsKey)
            .toList();
    List<String> warnings =
        new ArrayList<>(list.gaps().stream().map(RecordingList.Gap::text).toList());
    Map<RecordingSummary, HistoryTimeline.Entry> entries = new LinkedHashMap<>();
    List<RecordingSummary> page =
        matching.subList(Math.max(0, matching.size() - PAGE_SIZE), matching.size());
    for (RecordingSummary summary : page) {
      Decision decision = tryReplay(summary, warnings);
      if (decision != null) {
        int next = all.indexOf(summary) + 1;
        Decision following = next == all.size() ? null : tryReplay(all.get(next), warnings);
        Placement after =
            following == null ? readPlacement(status) : Placement.of(following.assessment());
        String title = describe(summary, Objects.requireNonNull(counts.get(summary)));
        entries.put(summary, new HistoryTimeline.Entry(summary.time(), title, decision, after));
      }
    }
    return Route.object(json -> {
      json.writeTextList("decisions", entries.keySet().stream().map(RecordingSummary::id).toList());
      json.writeText("olderBefore", page.size() < matching.size() ? page.get(0).id() : null);
      json.writeTextList("warnings", warnings.stream().distinct().toList());
      json.startObject("timeline");
      HistoryTimeline.write(json, List.copyOf(entries.values()), isWanted);
      json.endObject();
    });
  }

  /** Explains a resource or node as a listed decision has seen it. */
  Response explain(Parameters parameters) throws IOException, InputException {
    String subject = parameters.require("subject");
    SubjectExplanation explanation =
        replay(find(parameters.require("decision")))
            .explanation()
            .explainWithProof(subject)
            .orElseThrow(() ->
                new RejectedRequestException(
                    404, "the cluster did not know `" + subject + "` at this time"));
    return Route.json(
        SubjectExplanationReport.of(
            explanation.withoutAdvice(), StatePositionFinder.NONE, ReportForm.JSON));
  }

  private static String describe(RecordingSummary summary, Series series) {
    int others = summary.changeCount() - 1;
    return summary.changes().get(0).text()
        + (others == 0 ? "" : ", and " + others + " more")
        + (series.count() == 1 ? "" : " (" + series.describe() + ")");
  }

  private RecordingSummary find(String id) throws RejectedRequestException {
    return listed.stream()
        .filter(each -> each.id().equals(id))
        .findFirst()
        .orElseThrow(() ->
            new RejectedRequestException(
                404, "no reachable member has the decision `" + id + "`\nhint: reload the page"));
  }

  private @Nullable Decision tryReplay(RecordingSummary summary, List<String> warnings) {
    try {
      return replay(summary);
    } catch (IOException | InputException | IllegalArgumentException failed) {
      warnings.add(
          "the decision `%s` cannot be replayed: %s".formatted(summary.id(), failed.getMessage()));
      return null;
    }
  }

  private synchronized Decision replay(RecordingSummary summary)
      throws IOException, InputException {
    Decision decision = replayed.get(summary);
    if (decision == null) {
      decision = source().replay().decide(source().client().read(summary)).decision();
      if (replayed.size() == MAX_KEPT_DECISIONS) {
        replayed.remove(replayed.keySet().iterator().next());
      }
      replayed.put(summary, decision);
    }
    return decision;
  }

  private synchronized Source source() throws IOException {
    Source opened = source;
    if (opened == null) {
      RecordingClient client = new RecordingClient(ClusterAccess.NETWORK, site, false);
      opened = new Source(client, new RecordingReplay(client, null));
      source = opened;
    }
    return opened;
  }

  private static Set<String> findUnreachable(YamlNode status) {
    Set<String> names = new HashSet<>();
    for (YamlNode daemon : items(status, "daemons")) {
      if (text(daemon, "state").equals("not reached")) {
        names.add(text(daemon, "node"));
      }
    }
    return names;
  }

  /** Reads the JSON of {@code drover status}, which every role may see. */
  static Placement readPlacement(YamlNode document) {
    YamlNode status = get(document, "status");
    Placement placement = new Placement(new HashMap<>(), new HashSet<>(), new HashMap<>());
    for (YamlNode node : items(status, "nodes")) {
      if (get(node, "unclean") != null) {
        placement.uncleanNodes().add(text(node, "name"));
      }
    }
    items(status, "resources").forEach(resource -> addServices(resource, placement));
    return placement;
  }

  private static void addServices(YamlNode resource, Placement placement) {
    items(resource, "members").forEach(member -> addServices(member, placement));
    if (get(resource, "activeOn") instanceof YamlNode.Mapping roles) {
      // The timeline has one row for the instances of an anonymous clone.
      boolean isUnique =
          items(resource, "flags").stream()
              .anyMatch(
                  flag -> flag instanceof YamlNode.Scalar word && word.value().equals("unique"));
      String name = text(resource, "name");
      for (String node : roles.entries().keySet()) {
        placement
            .services()
            .computeIfAbsent(node, unknown -> new HashMap<>())
            .put(
                isUnique ? name : InstanceName.primitiveOf(name),
                Role.valueOf(text(roles, node).toUpperCase(Locale.ROOT)).label());
      }
    }
  }

  private static @Nullable YamlNode get(@Nullable YamlNode object, String key) {
    return object instanceof YamlNode.Mapping mapping ? YamlNodes.get(mapping, key) : null;
  }

  private static List<YamlNode> items(@Nullable YamlNode object, String key) {
    return YamlNodes.items(get(object, key));
  }

  private static String text(YamlNode object, String key) {
    return get(object, key) instanceof YamlNode.Scalar scalar ? scalar.value() : "";
  }

  @Override
  public void close() {
    Source opened = source;
    if (opened != null) {
      opened.client().close();
    }
  }
}
