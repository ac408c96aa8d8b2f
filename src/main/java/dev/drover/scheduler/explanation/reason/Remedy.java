package dev.drover.scheduler.explanation.reason;

import dev.drover.model.plan.SubjectExplanation.Advice;
import dev.drover.scheduler.explanation.reason.Reason.Cited;
import java.util.List;
import java.util.stream.Stream;

/**
 * A step that an operator can take.
 *
 * @param name the resource, device or constraint that it concerns; may be empty
 * @param node the node, or for an agent its attribute; may be empty
 */
public record Remedy(Kind kind, String name, String node) {
  /** Lists the steps. */
  public enum Kind {
    CLEAN_UP,
    CLEAR_MOVES,
    CONFIRM_FENCING,
    CONFIGURE_DEVICE,
    REPAIR_DEVICE,
    CHECK_AGENT,
    REPAIR_CHECKED_SERVICE,
    REPAIR_NODE,
    AWAIT_CONDITION,
    CHECK_DATA,
    AWAIT_DRBD,
    AWAIT_BLOCK,
    FREE_CAPACITY,
    ADD_CAPACITY,
    BREAK_CYCLE
  }

  /** Returns the advice of a reason and of all that it follows from. */
  public static Stream<Advice> adviceFor(Reason reason) {
    return reason.all().flatMap(Remedy::of).distinct().map(Remedy::toAdvice);
  }

  private static Stream<Remedy> of(Reason reason) {
    if (reason instanceof Reason.About about && about.topic() == Reason.Topic.UNHEALTHY) {
      return about.names().stream().map(node -> new Remedy(Kind.REPAIR_NODE, "", node));
    }
    return reason instanceof Cited cited ? cited.remedies().stream() : Stream.empty();
  }

  /** Returns the advice to wait for the next attempt, whose time is in milliseconds since 1970. */
  public static Advice awaitAttempt(String resource, long time) {
    return new Advice(
        "fix the cause; the next attempt to start %s is due at %s"
            .formatted(resource, Wording.date(time)),
        List.of());
  }

  /** Puts this step into words, with its command. */
  public Advice toAdvice() {
    return switch (kind) {
      case CLEAN_UP ->
          advise(
              "make sure that %s has stopped, fix the cause, and clean up its failures",
              "resource", "cleanup", name);
      case CLEAR_MOVES ->
          advise(
              "clear the moves and bans of %s when they are no longer needed",
              "resource", "clear", name);
      case CONFIRM_FENCING ->
          advise(
              "if you have checked that %2$s is powered off, confirm it; otherwise its services could run twice",
              "stonith", "confirm", "--it-is-off", node);
      case CONFIGURE_DEVICE ->
          advise(
              "configure a device that can fence %2$s: it must be enabled, and list this name in `pcmk_host_list` or `pcmk_host_map`",
              "stonith", "config");
      case REPAIR_DEVICE ->
          advise(
              "repair the fencing device or the network path to it; the cluster keeps trying",
              "stonith",
              "test",
              name);
      case CHECK_AGENT ->
          advise(
              "check the replication and the log of the agent of %s: it sets `%s` where an instance is fit for promotion");
      case REPAIR_CHECKED_SERVICE ->
          advise(
              "repair %s, or correct its check; if it only needs longer to answer after a start, raise the check's `startup`");
      case REPAIR_NODE ->
          advise(
              "repair what the failing health check of %2$s tests; the check resets its attribute when it passes again");
      case AWAIT_CONDITION ->
          advise(
              "wait until the condition of `%s` no longer holds on %s, or fix its cause; the ban may protect data");
      case CHECK_DATA ->
          advise(
              "before you remove `%s`, check that the data on the banned node is current: promoting outdated data loses writes");
      case FREE_CAPACITY ->
          advise(
              "raise the capacity of a node, lower what %s needs, or give it a higher `priority` than the resources that use the capacity");
      case AWAIT_BLOCK ->
          advise(
              "check that the chain advances, and that %2$s follows it; without a new block, %1$s can safely resume only on the node that signed last");
      case ADD_CAPACITY -> advise("raise the capacity of a node, or lower what %s needs");
      case BREAK_CYCLE ->
          advise(
              "remove or reverse one of the orders between the actions that wait for each other");
      case AWAIT_DRBD ->
          advise(
              "do not remove `%s` unless you have checked that the data on the banned node is current: DRBD's handler lifts the ban after the resynchronization, and promoting outdated data loses writes");
    };
  }

  private Advice advise(String text, String... command) {
    return new Advice(text.formatted(name, node), List.of(command));
  }
}
