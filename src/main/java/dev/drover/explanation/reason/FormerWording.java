package dev.drover.explanation.reason;

import static java.util.Map.entry;

import dev.drover.explanation.reason.NodeScore.Factor;
import dev.drover.explanation.reason.Reason.About;
import dev.drover.explanation.reason.Reason.AfterEvent;
import dev.drover.explanation.reason.Reason.Arrived;
import dev.drover.explanation.reason.Reason.CheckFailed;
import dev.drover.explanation.reason.Reason.Clarified;
import dev.drover.explanation.reason.Reason.Colocated;
import dev.drover.explanation.reason.Reason.Condition;
import dev.drover.explanation.reason.Reason.Contest;
import dev.drover.explanation.reason.Reason.Each;
import dev.drover.explanation.reason.Reason.Effect;
import dev.drover.explanation.reason.Reason.FatalFailure;
import dev.drover.explanation.reason.Reason.HeldAfterStop;
import dev.drover.explanation.reason.Reason.Joint;
import dev.drover.explanation.reason.Reason.Link;
import dev.drover.explanation.reason.Reason.LocationBan;
import dev.drover.explanation.reason.Reason.NeedsFencing;
import dev.drover.explanation.reason.Reason.NegativeScore;
import dev.drover.explanation.reason.Reason.Noted;
import dev.drover.explanation.reason.Reason.Occupied;
import dev.drover.explanation.reason.Reason.Outscored;
import dev.drover.explanation.reason.Reason.OwnRule;
import dev.drover.explanation.reason.Reason.Pair;
import dev.drover.explanation.reason.Reason.Shortage;
import dev.drover.explanation.reason.Reason.Together;
import dev.drover.explanation.reason.Reason.Topic;
import dev.drover.explanation.reason.Reason.Via;
import dev.drover.explanation.reason.Reason.WasFenced;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Holds the words of earlier releases, which the expectations in users' scenarios quote. */
public enum FormerWording {
  RELEASE_0_6,
  RELEASE_0_4,
  RELEASE_0_3,
  RELEASE_0_2;

  /** The former words for one type of reason. They are null where today's apply. */
  private record Row<T>(
      FormerWording until, Class<T> type, BiFunction<T, Wording, @Nullable String> words) {
    @Nullable String apply(Reason reason, Wording wording) {
      return type.isInstance(reason) ? words.apply(type.cast(reason), wording) : null;
    }
  }

  /** The first row that has words for a reason counts. */
  private static final List<Row<?>> CLAUSES =
      List.of(
          new Row<>(RELEASE_0_6, Clarified.class, (it, words) -> words.of(it.former())),
          new Row<>(RELEASE_0_6, About.class, FormerWording::describeSharedMove),
          new Row<>(RELEASE_0_2, NeedsFencing.class, FormerWording::describeFencing),
          new Row<>(
              RELEASE_0_2, WasFenced.class, (it, words) -> words.of(Topic.OFFLINE.of(it.node()))),
          new Row<>(
              RELEASE_0_2,
              About.class,
              (it, words) ->
                  it.topic() == Topic.WAS_SHUT_DOWN
                      ? words.of(new About(Topic.OFFLINE, it.names()))
                      : null),
          new Row<>(RELEASE_0_2, Via.class, FormerWording::describeNode),
          new Row<>(
              RELEASE_0_2,
              Noted.class,
              (it, words) ->
                  it.reason() instanceof About about && about.topic() == Topic.NOT_OPTED_IN
                      ? null
                      : words.of(it.reason())),
          new Row<>(RELEASE_0_2, OwnRule.class, (it, words) -> words.of(it.conclusion())),
          new Row<>(
              RELEASE_0_2,
              LocationBan.class,
              (it, words) -> words.obstacles().locationBan(it, it.ruleId())),
          new Row<>(RELEASE_0_2, Colocated.class, (it, words) -> words.obstacles().byNode(it)),
          new Row<>(RELEASE_0_2, NegativeScore.class, (it, words) -> words.scores().claim(it)),
          new Row<>(
              RELEASE_0_4,
              CheckFailed.class,
              (it, words) -> words.of(new About(Topic.UNIT_FAILED, it.nodes()))),
          new Row<>(RELEASE_0_3, AfterEvent.class, (it, words) -> words.of(it.reason())),
          new Row<>(RELEASE_0_3, HeldAfterStop.class, (it, words) -> words.of(it.reason())),
          new Row<>(RELEASE_0_3, Occupied.class, (it, words) -> words.of(it.separation())),
          new Row<>(RELEASE_0_3, Shortage.class, (it, words) -> words.obstacles().shortage(it)),
          new Row<>(RELEASE_0_3, FatalFailure.class, (it, words) -> words.of(it.consequence())),
          new Row<>(
              RELEASE_0_3,
              OwnRule.class,
              (it, words) ->
                  it.effect() == Effect.REPELS ? words.obstacles().ownRule(it, Effect.BANS) : null),
          new Row<>(
              RELEASE_0_3,
              Colocated.class,
              (it, words) ->
                  it.further() == null || it.further().link() == Link.PRIMARY_HELD
                      ? words.obstacles().colocation(it)
                      : null),
          new Row<>(RELEASE_0_3, Outscored.class, (it, words) -> compare(it, "there", words)),
          new Row<>(
              RELEASE_0_3,
              Pair.class,
              (it, words) ->
                  it.joint() == Joint.AMONG_THE_REST
                          && it.second().bare() instanceof Outscored scores
                      ? words.of(it.first())
                          + Phrases.of(it.joint())
                          + compare(scores, "on " + scores.higher().node(), words)
                      : null),
          new Row<>(RELEASE_0_3, Together.class, (it, words) -> words.of(it.reason())),
          new Row<>(RELEASE_0_3, Arrived.class, FormerWording::describeArrival),
          new Row<>(
              RELEASE_0_3,
              Via.class,
              (it, words) ->
                  switch (it.link()) {
                    case EMPTY_NODE ->
                        it.name()
                            + " is ready and runs nothing: "
                            + (it.reason() instanceof Each each
                                ? Wording.join(
                                    each.causes().stream().map(words::of).toList(), ", and ")
                                : words.of(it.reason()));
                    case STOPPED -> it.name() + " does not run";
                    default -> null;
                  }));

  /** Former words in any reason, also in those of actions and rules, by a pattern of today's. */
  private static final Map<String, String> PHRASES =
      Map.ofEntries(
          entry(
              "it cannot share a node with (.+?), which runs on", "$1, which must be apart, is on"),
          entry("its daemon should be running but does not answer", "peer is unexpectedly down"),
          entry("its join state is not recognized", "peer was in an unknown state"),
          entry("the connection is due for another attempt", "reconnect interval is set"),
          entry("it failed with other parameters", "resource parameters have changed"),
          entry("bans it from", "keeps it away from"),
          entry("by a command", "by hand"),
          entry("(is|are) unhealthy", "$1 in bad health"),
          entry("most recently because", "last because"),
          entry(
              "insufficient capacity \\(service limit\\)",
              "too little room under its limit of services"),
          entry("changed for its monitor", "changed (reschedule)"),
          entry("changed without a restart", "changed (reload)"),
          entry("unrunnable (\\S+ (start|running|promote|promoted))", "required $1"),
          entry("has not completed yet", "has not ended yet"),
          entry("its dependencies form a cycle", "it waits for itself"),
          entry(
              "an action that must come first cannot run",
              "something that must happen first is not possible"),
          entry("must come first, but cannot run", "must come first, and is not possible"),
          entry("(\\d) similar reasons", "$1 more reasons like these"));

  /** A reason that a retired rule gave, and a pattern of the one that its successor gives. */
  private record RetiredReason(Pattern current, String former) {
    RetiredReason(String current, String former) {
      this(Pattern.compile(current), former);
    }

    Stream<String> applyTo(String text) {
      Matcher found = current.matcher(text);
      return found.find() ? Stream.of(found.replaceAll(former)) : Stream.empty();
    }
  }

  /** A pattern has several entries if its rule does the work of several retired ones. */
  private static final List<RetiredReason> RETIRED_REASONS =
      List.of(
          new RetiredReason(
              "because of the handover",
              "for this reason at the time: the transition requires it (the handover)"),
          new RetiredReason("#address\\b", "#ip-with-container"),
          new RetiredReason("#guest\\b", "#resource-with-container"),
          new RetiredReason("#inside\\b", "#resource-with-container"),
          new RetiredReason("#replica\\b", "#resource-with-container"),
          new RetiredReason("a failure with on-fail block", "demote with on-fail=block"),
          new RetiredReason("a failure with on-fail stop", "on-fail=stop"),
          new RetiredReason("it failed with another agent", "action definition changed"),
          new RetiredReason("it failed with other parameters", "action definition changed"),
          new RetiredReason("it is disabled or no longer configured", "removed"),
          new RetiredReason("it is no longer configured", "it is removed"),
          new RetiredReason("its failures have expired", "it expired"),
          new RetiredReason(
              "its failures have expired", "the connection is due for another attempt"),
          new RetiredReason("its node is in maintenance", "maintenance mode"),
          new RetiredReason("its node is shutting down", "remote shutdown"),
          new RetiredReason("its operations have changed", "action definition changed"),
          new RetiredReason(
              "its parameters have changed since it failed", "it failed with other parameters"),
          new RetiredReason("its reconnect_interval has not passed", "remote reset"),
          new RetiredReason("its resource is in maintenance", "maintenance mode"),
          new RetiredReason("no quorum", "no-quorum-policy=demote"),
          new RetiredReason(
              "resources are in unknown state and the connection is unrecoverable",
              "resources are in unknown state and connection is unrecoverable"),
          new RetiredReason("running inside [\\w.:-]+", "belonging on another node"));

  /** Returns the sentence of an answer as it is today, in full, and in each earlier release. */
  public static Stream<String> sentences(Answer answer) {
    return Stream.concat(
            Stream.of(
                Sentences.first(answer),
                Sentences.first(answer, Style.PLAIN),
                Sentences.first(answer, RELEASE_0_6),
                Sentences.first(answer, RELEASE_0_4)),
            Stream.concat(
                    Stream.of(Wording.FULL),
                    Stream.of(values()).map(release -> Wording.of(Wording.Length.FULL, release)))
                .map(wording -> wording.sentence(answer) + "."))
        .distinct();
  }

  /** Returns a text as it is, and with the reasons and phrases of earlier releases. */
  public static Stream<String> variants(String text) {
    return Stream.concat(
            Stream.of(text), RETIRED_REASONS.stream().flatMap(reason -> reason.applyTo(text)))
        .flatMap(each -> Stream.of(each, withFormerPhrases(each)));
  }

  private static String withFormerPhrases(String text) {
    String former = text;
    for (Map.Entry<String, String> words : PHRASES.entrySet()) {
      former = former.replaceAll(words.getKey(), words.getValue());
    }
    return former;
  }

  /** Returns the words of this release for a reason; null if they are today's. */
  @Nullable String find(Reason reason, Wording wording) {
    return CLAUSES.stream()
        .filter(row -> row.until.compareTo(this) <= 0)
        .flatMap(row -> Stream.ofNullable(row.apply(reason, wording)))
        .findFirst()
        .orElse(null);
  }

  private static @Nullable String describeSharedMove(About about, Wording words) {
    return switch (about.topic()) {
      case UNIT_FAILED -> words.say("it or a colocated resource failed on %s", about.names());
      case MOVED_BY_OPERATOR ->
          words.say("an operator moved it or a colocated resource from %s", about.names());
      default -> null;
    };
  }

  private static String describeFencing(NeedsFencing fencing, Wording words) {
    String need = words.say("%s {has|have} to be fenced", fencing.node());
    if (!fencing.isAwaited()) {
      return need + ", because " + fencing.reported();
    }
    return switch (fencing.failures()) {
      case 0 -> need + " first";
      case 1 -> need + " first, which has failed once";
      default -> need + " first, which has failed " + fencing.failures() + " times";
    };
  }

  private static @Nullable String describeNode(Via via, Wording words) {
    return switch (via.link()) {
      case FAILED_INTO_STANDBY -> words.of(Topic.STANDBY_AFTER_FAILURE.of(via.name()));
      case LOST_UNFENCED -> words.of(Topic.OFFLINE.of(via.name()));
      case MAY_STILL_RUN ->
          "it may still run on %s, which is lost".formatted(via.name())
              + describeMissingFencing(via, words);
      default -> null;
    };
  }

  private static String describeMissingFencing(Via via, Wording words) {
    if (via.reason() == Condition.NO_FENCING_DEVICE) {
      return ": " + words.of(Condition.HELD_WITHOUT_FENCING);
    }
    if (via.all().anyMatch(Condition.NO_QUORUM::equals)) {
      return ": " + words.of(Condition.NO_QUORUM);
    }
    return " and is not fenced";
  }

  /** The move was that of the primary, if there is one. */
  private static String describeArrival(Arrived arrived, Wording words) {
    Reason present = arrived.reason().bare();
    Reason cause = present instanceof Together together ? together.reason() : present;
    return cause instanceof Via primary
        ? words.of(
            primary.link().to(primary.name(), new Arrived(arrived.moved(), primary.reason())))
        : words.of(arrived.moved()) + "; it stays, because " + words.of(present);
  }

  private static String compare(Outscored scores, String place, Wording words) {
    NodeScore higher = scores.higher();
    String kind = scores.contest() == Contest.PROMOTION ? "promotion " : "";
    String claim =
        scores.contest() == Contest.WAITING
            ? "it waits for other resources to move first, although its score on %s is higher"
                .formatted(higher.node())
            : "its %sscore %s is the highest, %s compared with %s on %s"
                .formatted(
                    kind, place, higher.total(), scores.lower().total(), scores.lower().node());
    Factor against = scores.against();
    if (scores.decisive().isEmpty()) {
      return claim;
    }
    return claim
        + ", because of "
        + words.list(
            scores.decisive().stream().map(factor -> withAmounts(factor, scores, words)).toList())
        + (against == null ? "" : ", despite " + withAmounts(against, scores, words));
  }

  private static String withAmounts(Factor factor, Outscored scores, Wording words) {
    return Stream.of(scores.higher(), scores.lower())
        .flatMap(
            score ->
                score.parts().stream()
                    .filter(part -> part.factor().equals(factor))
                    .map(
                        part ->
                            "%s%s on %s%s"
                                .formatted(
                                    part.score().isPositive() ? "+" : "",
                                    part.score(),
                                    score.node(),
                                    part.notes().isEmpty()
                                        ? ""
                                        : ": " + words.notes(part.notes()))))
        .collect(
            Collectors.joining(
                "; ",
                (factor.isStickiness() && !factor.owners().isEmpty()
                        ? "the `resource-stickiness` of " + words.list(factor.owners())
                        : words.scores().describe(factor, factor.owners()))
                    + " (",
                ")"));
  }
}
