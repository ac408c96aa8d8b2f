package dev.drover.model.problem;

import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A step that an operator can take. {@link RemedyKind} has its words.
 *
 * @param subject the resource, node, device or constraint that it concerns; may be empty
 * @param detail a second value, if the kind needs one; otherwise empty
 * @param next the step that must follow; null if there is none
 */
public record Remedy(RemedyKind kind, String subject, String detail, @Nullable Remedy next) {
  /** The remedy of a problem that the cluster is already dealing with. */
  public static final Remedy NONE = RemedyKind.NONE.of();

  /** Makes a rule that passes null fail, and not the report. */
  public Remedy {
    Objects.requireNonNull(kind, "kind");
    Objects.requireNonNull(subject, "subject");
    Objects.requireNonNull(detail, "detail");
  }

  /** Returns the remedy for a resource that a failure on some nodes has blocked. */
  public static Remedy forBlocked(String resource, List<String> nodes, boolean hasStopFailed) {
    return hasStopFailed
        ? RemedyKind.STOP_AND_CLEAN_UP.of(resource)
        : RemedyKind.REPAIR_BLOCKED.of(resource, ProblemText.join(nodes));
  }

  /** Returns these steps, followed by others. */
  public Remedy followedBy(Remedy later) {
    return new Remedy(kind, subject, detail, next == null ? later : next.followedBy(later));
  }

  /** Returns this remedy if it would help, and otherwise none. */
  public Remedy onlyIf(boolean helps) {
    return helps ? this : NONE;
  }

  /** Returns this step and those that follow it. */
  public Stream<Remedy> steps() {
    return next == null ? Stream.of(this) : Stream.concat(Stream.of(this), next.steps());
  }

  /** Returns what to do, as a clause; empty if the command says enough. */
  public String advice() {
    return steps()
        .map(step -> step.fill(step.kind.advice()))
        .filter(text -> !text.isEmpty())
        .distinct()
        .collect(Collectors.joining("; "));
  }

  /** Returns the advice as a sentence; may be empty. */
  public String sentence() {
    String advice = advice();
    return advice.isEmpty()
        ? ""
        : Character.toUpperCase(advice.charAt(0)) + advice.substring(1) + ".";
  }

  /** Returns the unquoted words of this step's command; empty if it has none. */
  public List<String> words() {
    return kind.command().isEmpty()
        ? List.of()
        : Stream.of(kind.command().split(" ", -1)).map(this::fill).toList();
  }

  private String fill(String template) {
    return template.formatted(subject, detail);
  }
}
