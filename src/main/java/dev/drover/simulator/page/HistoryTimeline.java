package dev.drover.simulator.page;

import dev.drover.controller.transition.RecordedResourceNames;
import dev.drover.format.StatePositionFinder;
import dev.drover.format.report.AssessmentReport;
import dev.drover.format.report.JsonObjectWriter;
import dev.drover.model.plan.Action;
import dev.drover.model.plan.Decision;
import dev.drover.simulator.page.SimulationPage.PageSource;
import dev.drover.simulator.page.Timeline.NodeRow;
import dev.drover.simulator.page.Timeline.Occurrence;
import dev.drover.simulator.page.Timeline.OccurrenceKind;
import dev.drover.simulator.page.Timeline.Period;
import dev.drover.simulator.page.Timeline.ServiceRow;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Creates the timeline of a running cluster, with a period for each recorded decision. A recording
 * has no results, so an action shows an effect only if the next known state confirms it.
 */
public final class HistoryTimeline {
  /** The length of a period before the results of its actions. It is not a real duration. */
  private static final long ACTION_MS = 3000;

  private static final int MAX_SERVICES = 40;

  /** A decision of the past, with the next known state. */
  public record Entry(Instant time, String title, Decision decision, Placement next) {}

  private final TimelineRecorder recorder = new TimelineRecorder();
  private final List<Period> periods = new ArrayList<>();
  private final List<Occurrence> occurrences = new ArrayList<>();

  private HistoryTimeline() {}

  /**
   * Writes a timeline as members of an object, without explanations. Its times count from 1970.
   *
   * @param entries the oldest first
   * @param isWanted selects services by their name, or that of their group
   */
  public static void write(JsonObjectWriter json, List<Entry> entries, Predicate<String> isWanted)
      throws IOException {
    HistoryTimeline timeline = new HistoryTimeline();
    entries.forEach(timeline::add);
    new TimelineJson(json, new PageSource(List.of(), StatePositionFinder.NONE))
        .write(timeline.finish(isWanted));
  }

  private void add(Entry entry) {
    long time = entry.time().toEpochMilli();
    Placement before = Placement.of(entry.decision().assessment());
    RecordedResourceNames names = new RecordedResourceNames(entry.decision().assessment());
    List<Occurrence> planned =
        entry.decision().transition().actions().stream()
            .filter(action -> action.isExecuted() && action.kind() != Action.ExecutorKind.PSEUDO)
            .map(action ->
                OccurrenceFactory.ofAction(
                    periods.size(),
                    time,
                    time,
                    action,
                    action.resource() == null ? null : names.agentName(action.resource()),
                    null,
                    null))
            .sorted(Comparator.comparing(occurrence -> occurrence.kind() != OccurrenceKind.FENCING))
            .toList();
    recorder.startPeriod(time);
    recorder.addResources(entry.decision().assessment());
    before.recordIn(recorder, time, null);
    findResult(before, planned, entry.next())
        .recordIn(recorder, time + ACTION_MS, "the actions of this decision");
    occurrences.addAll(planned);
    periods.add(
        new Period(
            entry.title(), time, time + ACTION_MS, List.of(), List.of(), List.of(), List.of()));
  }

  /** Takes from the next state only what the actions have changed. The rest happened later. */
  private static Placement findResult(Placement before, List<Occurrence> actions, Placement next) {
    Map<String, String> nodes = new LinkedHashMap<>(before.nodes());
    Map<String, Map<String, String>> services = new LinkedHashMap<>();
    before.services().forEach((node, roles) -> services.put(node, new LinkedHashMap<>(roles)));
    for (Occurrence action : actions) {
      String node = action.node();
      String service = action.resource();
      if (node == null || action.isRoutine()) {
        continue;
      }
      Map<String, String> roles = services.computeIfAbsent(node, unknown -> new LinkedHashMap<>());
      if (action.kind() == OccurrenceKind.FENCING && !next.uncleanNodes().contains(node)) {
        nodes.put(node, AssessmentReport.OFFLINE_STATE);
        roles.clear();
      } else if (service != null) {
        String role = next.services().getOrDefault(node, Map.of()).get(service);
        if (role == null) {
          roles.remove(service);
        } else if (!role.equals(Placement.FAILED)) {
          roles.put(service, role);
        } else {
          // It has failed by then, and no recording says whether it ran in between.
          roles.put(service, "Unconfirmed");
        }
      }
    }
    return new Placement(nodes, Set.of(), services);
  }

  /** Of many services, keeps those that were changed last. */
  private Timeline finish(Predicate<String> isWanted) {
    List<NodeRow> rows = recorder.finish();
    List<String> wanted =
        rows.stream()
            .flatMap(row -> row.services().stream())
            .filter(service -> isWanted.test(service.name()) || isWanted.test(service.group()))
            .map(ServiceRow::name)
            .distinct()
            .toList();
    Stream<String> changedLast =
        occurrences.stream()
            .filter(each -> !each.isRoutine())
            .sorted(Comparator.comparingInt(each -> -each.period()))
            .map(Occurrence::resource)
            .filter(Objects::nonNull)
            .filter(Set.copyOf(wanted)::contains);
    Set<String> shown =
        (wanted.size() <= MAX_SERVICES ? wanted.stream() : changedLast)
            .distinct()
            .limit(MAX_SERVICES)
            .collect(Collectors.toSet());
    String description =
        shown.size() == wanted.size()
            ? ""
            : "The timeline shows %d of %d resources, those that were changed last. Use the filter to see others."
                .formatted(shown.size(), wanted.size());
    return new Timeline(
        "",
        description,
        AssessmentReport.date(Instant.EPOCH),
        periods,
        rows.stream()
            .map(row ->
                new NodeRow(
                    row.name(),
                    row.states(),
                    row.services().stream()
                        .filter(service -> shown.contains(service.name()))
                        .toList()))
            .filter(row ->
                !row.services().isEmpty()
                    || row.states().stream().map(Timeline.Span::state).distinct().count() > 1
                    || (!row.name().isEmpty()
                        && description.isEmpty()
                        && isWanted.test(row.name())))
            .toList(),
        occurrences.stream()
            .filter(each -> each.resource() == null || shown.contains(each.resource()))
            .toList(),
        null,
        null);
  }
}
