package dev.drover.explanation.reason;

import dev.drover.explanation.reason.NodeScore.Factor;
import dev.drover.explanation.reason.NodeScore.Origin;
import dev.drover.explanation.reason.Reason.Moved;
import dev.drover.explanation.reason.Reason.WasFenced;
import dev.drover.model.Score;
import dev.drover.model.plan.StateReference;
import dev.drover.model.plan.SubjectExplanation.ScorePart;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Builds the sentences of explanations from reasons. */
public final class Sentences {
  /** The number of words that a first sentence has at most. */
  public static final int MAX_WORDS = 30;

  /** What is remembered of a move for whose reason there was no time. */
  public static final String DURING_RECOVERY = "during the recovery from a failure";

  /** The number of words that are remembered of why a resource has moved. */
  private static final int MAX_REMEMBERED_WORDS = 21;

  private static final int MAX_ACTION_WORDS = 26;

  private Sentences() {}

  /** Returns the first sentence of an answer, with as much detail as fits. */
  public static String first(Answer answer) {
    return first(answer, Style.PLAIN);
  }

  /** Returns the same in a style. */
  public static String first(Answer answer, Style style) {
    return fit(wording -> wording.sentence(answer), maxWordsOf(answer), style) + ".";
  }

  private static int maxWordsOf(Answer answer) {
    // The words that name a member's group must not displace a reason.
    return MAX_WORDS + countWords(answer.subject()) - 1;
  }

  /** Returns the forms that a test may quote: in both styles, with and without a limit. */
  public static Stream<String> inAllForms(Answer answer) {
    return Stream.of(Style.PLAIN, Style.OF_RULES)
        .flatMap(style -> Stream.of(first(answer, style), full(style).sentence(answer) + "."))
        .distinct();
  }

  /** Returns the same sentence without a limit; empty if the first sentence lacks nothing. */
  public static Optional<String> inFull(Answer answer, Style style) {
    return Optional.of(full(style).sentence(answer) + ".")
        .filter(full -> !full.equals(first(answer, style)));
  }

  /** Returns the part of the first sentence that gives the reason. */
  public static String reasonOf(Answer answer, Style style) {
    return fit(
        wording -> wording.of(answer.reason()),
        MAX_WORDS - countWords(Wording.FULL.opening(answer)),
        style);
  }

  /** Returns a clause with all details. */
  public static String clause(Reason reason) {
    return clause(reason, Style.PLAIN);
  }

  /** Returns the same in a style. */
  public static String clause(Reason reason, Style style) {
    return full(style).of(reason);
  }

  /** Returns the plain reason of an action, for a row of a timeline. */
  public static String ofAction(Reason reason, Style style) {
    return fit(wording -> wording.of(reason), MAX_ACTION_WORDS, style);
  }

  /**
   * Returns the reason that a decision has for an action or a fencing in plain words, for a line
   * that has named the resource or node.
   */
  public static String ofReported(String reported) {
    return full(Style.PLAIN).glossary().ofReported(reported);
  }

  /** Returns why a node was fenced, for a line that has named it. */
  public static String ofPastFencing(String node, String reported) {
    return full(Style.PLAIN).glossary().past(node, reported);
  }

  /** Returns a line with the reason for a resource's place. */
  public static String about(String resource, Reason reason, Style style) {
    return "%s: %s.".formatted(resource, fit(wording -> wording.of(reason), MAX_WORDS, style));
  }

  /** Returns a sentence about a past move or restart. */
  public static String past(String subject, Moved moved, Style style) {
    return full(style).events().past(subject, moved);
  }

  /** Returns a sentence about the last fencing of a node, with its result. */
  public static String result(WasFenced fenced, Style style) {
    return "%s; result: %s.".formatted(clause(fenced, style), fenced.fencing().result());
  }

  /** Returns why a move or ban has no effect. */
  public static String ineffectiveMove(
      String resource, String node, boolean hasRole, boolean isPlaced, Reason reason) {
    String verb;
    if (hasRole) {
      verb = "stays on";
    } else if (isPlaced) {
      verb = "is not promoted on";
    } else {
      verb = "does not move to";
    }
    return "`%s` %s `%s` for now: %s".formatted(resource, verb, node, clause(reason));
  }

  /**
   * Returns words such as {@code because of the rule "…"}, which stay true when the reason is gone.
   */
  public static String toRemember(Reason reason) {
    return fit(
        wording -> wording.summaries().toRemember(reason), MAX_REMEMBERED_WORDS, Style.PLAIN);
  }

  /**
   * Returns the rows of a score's table.
   *
   * @param owners the member that has this score for its group; empty if it is the subject's own
   */
  public static List<ScorePart> rows(NodeScore score, List<String> owners, Style style) {
    return score.parts().stream()
        .map(part ->
            new ScorePart(
                part.key(),
                full(style).scores().describe(part, score.unit(), owners),
                part.score()))
        .toList();
  }

  /** Returns the name by which programs know a part of a score whose rule gives no reason. */
  public static String keyOf(Origin origin) {
    return switch (origin) {
      case STICKINESS, DEFAULT_STICKINESS -> "stickiness";
      case NODE -> "score of the node";
      case AGENT -> "promotion score of the agent";
      default -> Phrases.of(new Factor(origin, "", "", List.of(), ""));
    };
  }

  /** Returns the name by which programs know a part that a colocation passes on. */
  public static String keyOf(Score colocation, String other) {
    return (colocation.isNegative() ? "apart from " : "together with ") + other;
  }

  /** Returns the words for a part of the cluster state. The value may be empty. */
  public static String citation(StateReference reference, String value) {
    return Phrases.of(reference, value);
  }

  /** Leaves out ever more details. Only very long names of rules and errors are cut off. */
  private static String fit(Function<Wording, String> words, int maximum, Style style) {
    String text = "";
    for (Wording.Length length : Wording.Length.values()) {
      text = words.apply(Wording.inStyle(length, style));
      if (countWords(text) <= maximum) {
        return text;
      }
    }
    return Stream.of(text.split("\\s+", -1))
            .limit(Math.max(1, maximum))
            .collect(Collectors.joining(" "))
        + "…";
  }

  private static Wording full(Style style) {
    return Wording.inStyle(Wording.Length.FULL, style);
  }

  private static int countWords(String text) {
    return text.strip().split("\\s+", -1).length;
  }
}
