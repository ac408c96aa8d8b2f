package dev.drover.cli.console;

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
import dev.drover.model.plan.SubjectExplanation;
import dev.drover.protocol.ClusterActivity;
import dev.drover.recording.RecordingList;
import dev.drover.recording.RecordingSummary;
import dev.drover.replay.ReplayedDecisions;
import dev.drover.simulator.page.ClusterTimeline;
import dev.drover.simulator.page.TimelineSelection;
import dev.drover.transport.http.HttpServer.Response;
import dev.drover.transport.peer.SiteConfiguration;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Serves the timeline of {@code drover history}, and explains its decisions. Thread-safe. */
final class DecisionHistory implements AutoCloseable {
  /** The page asks again at once, and gets the reasons of the next decisions. */
  private static final int MAX_REPLAYS = 8;

  private record Source(RecordingClient client, ReplayedDecisions decisions) {}

  private final SiteConfiguration site;
  private final List<String> siteArguments;
  private final StatusWatcher watcher;

  private RecordingList listed = new RecordingList(List.of(), List.of(), null);

  /** The last event before that list was fetched. Without a new one, there is no new action. */
  private long listedIndex = -1;

  private Set<String> listedUnreachable = Set.of();

  /** Connects to all members, and so only once the history is opened. */
  private volatile @Nullable Source source;

  DecisionHistory(SiteConfiguration site, List<String> siteArguments, StatusWatcher watcher) {
    this.site = site;
    this.siteArguments = siteArguments;
    this.watcher = watcher;
  }

  /** Shows the timeline between two times, for the nodes and resources that a filter selects. */
  synchronized Response show(Parameters parameters) throws IOException, InputException {
    boolean isFiltered = parameters.find("filter") != null || parameters.find("name") != null;
    TimelineSelection selection =
        new TimelineSelection(
            readTime(parameters, "since", Instant.MIN),
            readTime(parameters, "until", Instant.MAX),
            isFiltered ? parameters.filter() : null);
    Set<String> unreachable = findUnreachable();
    ClusterActivity activity = source().client().readActivity(unreachable);
    if (activity.lastIndex() != listedIndex || !unreachable.equals(listedUnreachable)) {
      list(unreachable);
      listedIndex = activity.lastIndex();
      listedUnreachable = unreachable;
    }
    ReplayedDecisions decisions = source().decisions();
    decisions.begin(listed.recordings());
    ClusterTimeline timeline = new ClusterTimeline(activity, selection, decisions);
    List<String> warnings = new ArrayList<>(decisions.failures());
    listed.gaps().forEach(gap -> warnings.add(gap.text()));
    return Route.object(json -> {
      json.writeTextList("warnings", warnings);
      json.writeBoolean("lacksReasons", decisions.hasReachedLimit());
      json.startObject("timeline");
      timeline.write(json, siteArguments);
      json.endObject();
    });
  }

  /** Keeps the decisions of a member that no longer answers, whose reasons may be known. */
  private void list(Set<String> unreachable) throws IOException {
    RecordingList latest = source().client().list(Instant.EPOCH, unreachable);
    Set<String> silent = latest.silentMembers();
    Stream<RecordingSummary> kept =
        listed.recordings().stream().filter(each -> silent.contains(each.node()));
    listed =
        new RecordingList(
            Stream.concat(kept, latest.recordings().stream()).toList(), latest.gaps(), null);
    if (!unreachable.containsAll(listedUnreachable)) {
      source().decisions().forgetFailures();
    }
  }

  private static Instant readTime(Parameters parameters, String name, Instant missing)
      throws RejectedRequestException {
    String value = parameters.find(name);
    if (value != null && !value.matches("-?\\d{1,15}")) {
      throw new RejectedRequestException(
          400, "found `%s` as `%s`, expected milliseconds since 1970".formatted(value, name));
    }
    return value == null ? missing : Instant.ofEpochMilli(Long.parseLong(value));
  }

  /** Explains a resource or node as a decision of the timeline has seen it. */
  synchronized Response explain(Parameters parameters) throws IOException, InputException {
    String subject = parameters.require("subject");
    String id = parameters.require("decision");
    SubjectExplanation explanation =
        source()
            .decisions()
            .replay(id)
            .orElseThrow(() ->
                new RejectedRequestException(
                    404, "no reachable member has the decision `" + id + "`"))
            .explanation()
            .explainWithProof(subject)
            .orElseThrow(() ->
                new RejectedRequestException(
                    404, "the cluster did not know `" + subject + "` at this time"));
    return Route.json(
        SubjectExplanationReport.of(
            explanation.withoutAdvice(), StatePositionFinder.NONE, ReportForm.JSON));
  }

  private Source source() throws IOException {
    Source opened = source;
    if (opened == null) {
      RecordingClient client = new RecordingClient(ClusterAccess.NETWORK, site, false);
      opened = new Source(client, new ReplayedDecisions(client, MAX_REPLAYS, false));
      source = opened;
    }
    return opened;
  }

  /** Reads the JSON of {@code drover status}, which every role may see. */
  private Set<String> findUnreachable() throws IOException, InputException {
    YamlNode status =
        YamlTreeReader.parse(
            Objects.requireNonNullElse(watcher.current().json(), "{}"),
            new ProblemCollector("the status"));
    Set<String> names = new HashSet<>();
    for (YamlNode daemon : YamlNodes.items(get(status, "daemons"))) {
      if (text(daemon, "state").equals("not reached")) {
        names.add(text(daemon, "node"));
      }
    }
    return names;
  }

  private static @Nullable YamlNode get(YamlNode object, String key) {
    return object instanceof YamlNode.Mapping mapping ? YamlNodes.get(mapping, key) : null;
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
