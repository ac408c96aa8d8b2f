package dev.drover.simulator;

import dev.drover.model.status.Instability;
import dev.drover.model.status.InstanceName;
import dev.drover.simulator.scenario.Expectation;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Something that a cluster must never do, as it happened in a step.
 *
 * @param subject the resource, node or invariant; it tells violations of one kind apart
 * @param resources the resources that are at risk; empty if all are
 * @param text what happened, as a sentence without a full stop
 */
public record Violation(Kind kind, String subject, List<String> resources, String text) {
  /** The guarantees that a cluster can violate. */
  public enum Kind {
    ACTIVE_TWICE("two copies of a service can corrupt its data, or both act in its name"),
    PROMOTED_TOO_OFTEN("several promoted instances accept writes, so their data diverges"),
    START_ON_UNCLEAN_NODE("a service starts on a node in an unknown state, which may be fenced"),
    BROKEN_ORDER("an operation runs before the one that it depends on has succeeded"),
    SPLIT_GROUP("a service runs without the address or storage that its group provides"),
    STOPPED_UNDERNEATH(
        "a running service loses what it depends on, such as its storage, and may lose data"),
    MISSING_NOTIFICATION(
        "an instance keeps an outdated view of the others, so replication may break"),
    ACTION_WITHOUT_QUORUM("a minority can fence healthy nodes, or start what the majority runs"),
    NEVER_SETTLES("the cluster keeps acting, so services may be interrupted again and again"),
    /** An expectation under {@code always} has failed. */
    INVARIANT("one of your own invariants is violated");

    private final String risk;

    Kind(String risk) {
      this.risk = risk;
    }

    /** Says what is at stake, in a sentence without a full stop. */
    public String risk() {
      return risk;
    }

    /** Returns the name in reports and file names. */
    public String label() {
      return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
  }

  /** Identifies a violation regardless of its nodes and time. */
  public record Key(Kind kind, String subject) {}

  public Key key() {
    return new Key(kind, subject);
  }

  static Violation ofResource(Kind kind, @Nullable String resource, String text) {
    String name = InstanceName.primitiveOf(Objects.requireNonNullElse(resource, ""));
    return new Violation(kind, name, List.of(name), text);
  }

  /** Returns everything for which a step fails that expects strict safety and these invariants. */
  public static List<Violation> findAll(StepReport step, List<Expectation> invariants) {
    List<Violation> violations = new ArrayList<>(SafetyChecks.find(step));
    violations.addAll(StopUnderneathCheck.findViolations(step));
    for (String error : step.errors()) {
      String causes =
          step.views().stream()
              .flatMap(view -> Instability.findAll(view.state().status(), step.endTime()).stream())
              .map(found -> "; " + found.text())
              .collect(Collectors.joining());
      violations.add(new Violation(Kind.NEVER_SETTLES, "", List.of(), error + causes));
    }
    ExpectationChecker checker = new ExpectationChecker(step);
    for (Expectation invariant : invariants) {
      String actual =
          invariant instanceof Expectation.StrictSafety ? null : checker.check(invariant).actual();
      if (actual != null) {
        String subject = invariant.description();
        violations.add(
            new Violation(
                Kind.INVARIANT,
                subject,
                resourcesOf(invariant),
                "expected that %s, but %s".formatted(subject, actual)));
      }
    }
    return violations;
  }

  private static List<String> resourcesOf(Expectation invariant) {
    if (invariant instanceof Expectation.NeverActiveTwice twice) {
      return List.of(twice.resource());
    } else if (invariant instanceof Expectation.NeverPromotedTwice twice) {
      return List.of(twice.resource());
    } else if (invariant instanceof Expectation.NeverSignedTwice twice) {
      return List.of(twice.resource());
    } else if (invariant instanceof Expectation.NeverTogether together) {
      return List.of(together.resource(), together.other());
    } else if (invariant instanceof Expectation.AtMostOnNode limit) {
      return limit.resources();
    } else if (invariant instanceof Expectation.Runs runs) {
      return List.of(runs.resource());
    } else if (invariant instanceof Expectation.RunsSomewhere runs) {
      return List.of(runs.resource());
    } else if (invariant instanceof Expectation.LongestDowntime downtime) {
      return List.of(downtime.resource());
    } else if (invariant instanceof Expectation.Stopped stopped) {
      return List.of(stopped.resource());
    } else if (invariant instanceof Expectation.ActionNotDone never
        && !never.action().type().targetsNode()) {
      return List.of(never.action().target());
    }
    return List.of();
  }
}
