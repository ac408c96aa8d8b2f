package dev.drover.explanation.reason;

import dev.drover.explanation.reason.Answer.State;
import dev.drover.explanation.reason.Reason.About;
import dev.drover.explanation.reason.Reason.Between;
import dev.drover.explanation.reason.Reason.Impaired;
import dev.drover.explanation.reason.Reason.Joint;
import dev.drover.explanation.reason.Reason.WasFenced;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Puts reasons into words, as clauses about a resource that is "it".
 *
 * <p>This class has the grammar, and knows how much to leave out. The words for each kind of reason
 * are in a class for its subject, such as {@link ObstacleWording}. Other packages use {@link
 * Sentences}.
 */
public final class Wording {
  static final Wording FULL = inStyle(Length.FULL, Style.PLAIN);

  private static final Pattern FORMS = Pattern.compile("\\{([^|}]*)\\|([^|}]*)(?:\\|([^}]*))?}");

  /** Lists how much is left out. The setting, event or rule that decided never is. */
  enum Length {
    FULL(6, 3),
    /** Without asides, and with fewer words between the resources of a chain. */
    SHORT(4, 3),
    /** Without the causes of fencing, and without comparisons that follow an obstacle. */
    SHORTER(3, 2),
    /** Without times, and with the reason for one node only. */
    SHORTEST(2, 1);

    final int maxNames;
    final int maxClauses;

    Length(int maxNames, int maxClauses) {
      this.maxNames = maxNames;
      this.maxClauses = maxClauses;
    }
  }

  private final Length length;
  private final Style style;

  /** A name that stands for several, which have the same reason. */
  private final String representative;

  /** The names that the representative stands for. */
  private final List<String> represented;

  private Wording(Length length, Style style, String representative, List<String> represented) {
    this.length = length;
    this.style = style;
    this.representative = representative;
    this.represented = represented;
  }

  static Wording inStyle(Length length, Style style) {
    return new Wording(length, style, "", List.of());
  }

  Style style() {
    return style;
  }

  Glossary glossary() {
    return new Glossary(this);
  }

  ActionWording actions() {
    return new ActionWording(this);
  }

  Length length() {
    return length;
  }

  String representative() {
    return representative;
  }

  ClauseWording clauses() {
    return new ClauseWording(this);
  }

  ObstacleWording obstacles() {
    return new ObstacleWording(this);
  }

  EventWording events() {
    return new EventWording(this);
  }

  SummaryWording summaries() {
    return new SummaryWording(this);
  }

  ScoreWording scores() {
    return new ScoreWording(this);
  }

  CheckWording checks() {
    return new CheckWording(this);
  }

  /** Returns whether the wording is at most as long as given. */
  boolean is(Length limit) {
    return length.compareTo(limit) >= 0;
  }

  String opening(Answer answer) {
    Object[] names = answer.names().stream().map(this::list).toArray();
    return answer.subject() + " " + Phrases.of(answer.state()).formatted(names);
  }

  String sentence(Answer answer) {
    Joint joint = answer.reason() instanceof Impaired sick ? sick.joint() : Joint.EXPLAINED_BY;
    return (answer.state() == State.NODE ? "" : opening(answer) + Phrases.of(joint))
        + of(answer.reason());
  }

  String of(Reason reason) {
    return reason.clause(this);
  }

  /** Returns a noun phrase for the setting or rule at the end of a chain of reasons. */
  Optional<String> decider(Reason reason) {
    return reason.decider(this);
  }

  static boolean isPlain(Reason reason) {
    Reason bare = reason.bare();
    return bare instanceof About || bare instanceof Between || bare instanceof WasFenced;
  }

  Wording standingFor(String name, List<String> names) {
    return new Wording(length, style, name, names);
  }

  String at(long time) {
    return is(Length.SHORTEST) ? "" : " at " + date(time);
  }

  String date(long millis) {
    return style.time(millis);
  }

  String say(String phrase, String name, Object... more) {
    return say(phrase, List.of(name), more);
  }

  /** Fills in a phrase. Its first argument is a list of names, with which its verbs agree. */
  String say(String phrase, List<String> names, Object... more) {
    String form =
        switch (expand(names).size()) {
          case 0 -> "$3";
          case 1 -> "$1";
          default -> "$2";
        };
    return FORMS
        .matcher(phrase)
        .replaceAll(form)
        .formatted(Stream.concat(Stream.of(list(names)), Stream.of(more)).toArray());
  }

  private List<String> expand(List<String> names) {
    return !represented.isEmpty() && names.equals(List.of(representative)) ? represented : names;
  }

  /** Lists names as in a sentence. Of many names it shows the first. */
  String list(List<String> given) {
    List<String> names = expand(given);
    if (names.size() <= length.maxNames) {
      return join(names, " and ");
    }
    int shown = length.maxNames - 1;
    return "%s and %d more"
        .formatted(String.join(", ", names.subList(0, shown)), names.size() - shown);
  }

  static String join(List<String> parts, String beforeLast) {
    int last = parts.size() - 1;
    return last < 1
        ? String.join("", parts)
        : String.join(", ", parts.subList(0, last)) + beforeLast + parts.get(last);
  }

  String notes(List<Reason> notes) {
    return notes.stream()
        .map(this::of)
        .distinct()
        .limit(is(Length.SHORTER) ? 1 : Long.MAX_VALUE)
        .collect(Collectors.joining("; "));
  }

  /** Adds details in parentheses, which may be there already. */
  static String note(String text, String details) {
    if (details.isEmpty()) {
      return text;
    }
    if (text.endsWith(")")) {
      return "%s; %s)".formatted(text.substring(0, text.length() - 1), details);
    }
    return "%s (%s)".formatted(text, details);
  }
}
