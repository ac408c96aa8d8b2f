package dev.drover.simulator.exploration;

import dev.drover.model.Grouping;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Sums up the outages in the table of faults.
 *
 * @param limit the longest downtime that the user accepts; null if there is none
 */
public record OutageSummary(FaultTable table, @Nullable Duration limit) {
  /**
   * Outages with the same length, cause and remedy.
   *
   * @param faults the titles of the rows, after each of which each service has this outage
   * @param outage that of the first service
   */
  public record Group(List<String> services, List<String> faults, Outage outage) {}

  /** Returns the outages that do not end, first those that a limit applies to. */
  public List<Group> lasting() {
    return group(outage -> outage.downtime() == null).stream()
        .sorted(Comparator.comparing(group -> !group.outage.isCounted()))
        .toList();
  }

  /** Returns the longest outage that ends and all others above the limit, the longest first. */
  public List<Group> longest() {
    List<Group> all =
        group(outage -> outage.downtime() != null).stream()
            .sorted(Comparator.comparing(OutageSummary::downtimeOf).reversed())
            .toList();
    return Stream.concat(all.stream().limit(1), all.stream().skip(1).filter(this::exceedsLimit))
        .toList();
  }

  private static Duration downtimeOf(Group group) {
    return Objects.requireNonNull(group.outage.downtime());
  }

  public boolean exceedsLimit(Group group) {
    return exceedsLimit(group.outage);
  }

  private boolean exceedsLimit(Outage outage) {
    return limit != null && outage.exceeds(limit);
  }

  /** Whether any outage is longer than the limit. */
  public boolean exceedsLimit() {
    return countFaults(this::exceedsLimit) > 0;
  }

  /** Returns the number of faults after which a service stays down, although it need not. */
  public long countAvoidablyLasting() {
    return countFaults(outage -> outage.downtime() == null && outage.isCounted());
  }

  private long countFaults(Predicate<Outage> condition) {
    return table.rows().stream().filter(row -> row.outages().stream().anyMatch(condition)).count();
  }

  private List<Group> group(Predicate<Outage> condition) {
    record Case(String fault, Outage outage) {}
    record Shared(List<String> faults, @Nullable Duration downtime, String cause, String remedy) {}
    List<Group> ofServices = new ArrayList<>();
    table.rows().stream()
        .flatMap(row -> row.outages().stream().map(outage -> new Case(row.title(), outage)))
        .filter(each -> condition.test(each.outage))
        .collect(Grouping.by(Case::outage))
        .forEach((outage, cases) ->
            ofServices.add(
                new Group(
                    List.of(outage.service()), cases.stream().map(Case::fault).toList(), outage)));
    return ofServices.stream()
        .collect(
            Grouping.by((Group each) ->
                new Shared(
                    each.faults,
                    each.outage.downtime(),
                    each.outage.cause(),
                    each.outage.remedy())))
        .values()
        .stream()
        .map(same ->
            new Group(
                same.stream().map(each -> each.outage.service()).toList(),
                same.get(0).faults,
                same.get(0).outage))
        .toList();
  }

  /**
   * Returns the numbers in a sentence without a full stop.
   *
   * @param isComplete whether the search has tried all faults
   */
  public String sentence(boolean isComplete) {
    long lasting = countFaults(outage -> outage.downtime() == null);
    long counted = countAvoidablyLasting();
    Optional<String> longest =
        longest().stream().findFirst().map(group -> Outage.format(downtimeOf(group)));
    if (lasting == 0) {
      String outages = isComplete ? "Every outage" : "Every outage in the table";
      return longest
          .map(time -> outages + " ends, the longest after " + time)
          .orElse("No fault in the table causes an outage");
    }
    return "%s service stays down after %d of the faults (%s)%s"
        .formatted(
            counted > 0 && limit == null ? "FAILED: a" : "A",
            lasting,
            counted == 0 ? "unavoidably" : counted + " avoidable",
            longest.map(time -> "; the longest outage that ends takes " + time).orElse(""));
  }

  /** Compares the outages with the limit, in a sentence without a full stop; empty without one. */
  public Optional<String> verdict() {
    return Optional.ofNullable(limit)
        .map(Outage::format)
        .map(time ->
            exceedsLimit()
                ? "FAILED: the downtime exceeds %s after %d of the faults"
                    .formatted(time, countFaults(this::exceedsLimit))
                : "No avoidable outage is longer than " + time);
  }
}
