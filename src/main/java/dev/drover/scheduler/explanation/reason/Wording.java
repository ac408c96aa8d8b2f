package dev.drover.scheduler.explanation.reason;

import dev.drover.model.Role;
import dev.drover.model.Score;
import dev.drover.model.config.ConditionExpression.AttributeTest;
import dev.drover.model.config.ConditionExpression.DateTest;
import dev.drover.model.config.LocationConstraint;
import dev.drover.model.fact.Colocation;
import dev.drover.model.fact.NodeCapacity;
import dev.drover.model.status.ClusterMemory.Fencing;
import dev.drover.model.status.ClusterMemory.Move;
import dev.drover.scheduler.explanation.reason.Answer.State;
import dev.drover.scheduler.explanation.reason.Reason.About;
import dev.drover.scheduler.explanation.reason.Reason.AfterEvent;
import dev.drover.scheduler.explanation.reason.Reason.Arrived;
import dev.drover.scheduler.explanation.reason.Reason.Banned;
import dev.drover.scheduler.explanation.reason.Reason.Between;
import dev.drover.scheduler.explanation.reason.Reason.CheckFailed;
import dev.drover.scheduler.explanation.reason.Reason.Cited;
import dev.drover.scheduler.explanation.reason.Reason.Colocated;
import dev.drover.scheduler.explanation.reason.Reason.Condition;
import dev.drover.scheduler.explanation.reason.Reason.ConditionMet;
import dev.drover.scheduler.explanation.reason.Reason.Configured;
import dev.drover.scheduler.explanation.reason.Reason.Contradiction;
import dev.drover.scheduler.explanation.reason.Reason.Deadlock;
import dev.drover.scheduler.explanation.reason.Reason.Derived;
import dev.drover.scheduler.explanation.reason.Reason.Each;
import dev.drover.scheduler.explanation.reason.Reason.Effect;
import dev.drover.scheduler.explanation.reason.Reason.FailedAttempts;
import dev.drover.scheduler.explanation.reason.Reason.Failure;
import dev.drover.scheduler.explanation.reason.Reason.FailureCount;
import dev.drover.scheduler.explanation.reason.Reason.FatalFailure;
import dev.drover.scheduler.explanation.reason.Reason.HeldAfterStop;
import dev.drover.scheduler.explanation.reason.Reason.Joint;
import dev.drover.scheduler.explanation.reason.Reason.Link;
import dev.drover.scheduler.explanation.reason.Reason.LocationBan;
import dev.drover.scheduler.explanation.reason.Reason.MemberBanned;
import dev.drover.scheduler.explanation.reason.Reason.MissedPromotion;
import dev.drover.scheduler.explanation.reason.Reason.Moved;
import dev.drover.scheduler.explanation.reason.Reason.NeedsFencing;
import dev.drover.scheduler.explanation.reason.Reason.NoUsableDevice;
import dev.drover.scheduler.explanation.reason.Reason.Noted;
import dev.drover.scheduler.explanation.reason.Reason.Occupied;
import dev.drover.scheduler.explanation.reason.Reason.OtherAction;
import dev.drover.scheduler.explanation.reason.Reason.Outscored;
import dev.drover.scheduler.explanation.reason.Reason.OwnRule;
import dev.drover.scheduler.explanation.reason.Reason.Pair;
import dev.drover.scheduler.explanation.reason.Reason.RelatedRule;
import dev.drover.scheduler.explanation.reason.Reason.Relation;
import dev.drover.scheduler.explanation.reason.Reason.RestartedByCheck;
import dev.drover.scheduler.explanation.reason.Reason.Shortage;
import dev.drover.scheduler.explanation.reason.Reason.ThereSince;
import dev.drover.scheduler.explanation.reason.Reason.Tie;
import dev.drover.scheduler.explanation.reason.Reason.Together;
import dev.drover.scheduler.explanation.reason.Reason.TooFewInstances;
import dev.drover.scheduler.explanation.reason.Reason.Topic;
import dev.drover.scheduler.explanation.reason.Reason.Via;
import dev.drover.scheduler.explanation.reason.Reason.WasFenced;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Puts reasons into words, as clauses about a resource that is "it".
 *
 * @param former the words of an earlier release; null for today's
 * @param one a name that stands for several, which have the same reason
 * @param all the names that it stands for
 */
record Wording(Length length, @Nullable FormerWording former, String one, List<String> all) {
  static final Wording FULL = of(Length.FULL, null);

  private static final Pattern FORMS = Pattern.compile("\\{([^|}]*)\\|([^|}]*)(?:\\|([^}]*))?}");
  private static final DateTimeFormatter DATE =
      DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);
  private static final Map<String, String> COMPARISONS =
      Map.of(
          "lt", "less than", "lte", "at most", "gt", "more than", "gte", "at least", "ne", "not");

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

  static Wording of(Length length, @Nullable FormerWording former) {
    return new Wording(length, former, "", List.of());
  }

  /** Returns whether the wording is at most as long as given. */
  boolean is(Length limit) {
    return length.compareTo(limit) >= 0;
  }

  private boolean isBeforeRelease04() {
    return former != null && former != FormerWording.RELEASE_0_4;
  }

  String opening(Answer answer) {
    Object[] names = answer.names().stream().map(this::list).toArray();
    return answer.subject() + " " + Phrases.of(answer.state()).formatted(names);
  }

  String sentence(Answer answer) {
    return (answer.state() == State.NODE ? "" : opening(answer) + ": ") + of(answer.reason());
  }

  String of(Reason reason) {
    String earlier = former == null ? null : former.find(reason, this);
    return earlier != null ? earlier : today(reason);
  }

  /** Words the reasons that consist of others, and those without further structure. */
  private String today(Reason reason) {
    if (reason instanceof Cited cited) {
      return of(cited.reason());
    } else if (reason instanceof Configured configured) {
      return withOptions(of(configured.reason()), configured.options());
    } else if (reason instanceof Noted noted) {
      return note(of(noted.reason()), notes(noted.notes()));
    } else if (reason instanceof Condition condition) {
      return say(Phrases.of(condition), List.of(one));
    } else if (reason instanceof About about) {
      return say(Phrases.of(about.topic()), about.names());
    } else if (reason instanceof Between between) {
      return say(Phrases.of(between.relation()), between.names(), between.other());
    } else if (reason instanceof Via via) {
      if (isBeforeRelease04()) {
        return via(via, "");
      }
      return via.isDetour() ? of(via.reason()) : via(via.end(), "");
    } else if (reason instanceof RelatedRule related) {
      return note(of(related.reason()), is(Length.SHORTEST) ? "" : placedBy(related));
    } else if (reason instanceof Pair pair) {
      boolean omitsSecond =
          pair.joint() == Joint.ASIDE
              ? is(Length.SHORTER)
              : pair.joint() == Joint.AMONG_THE_REST && is(Length.SHORT);
      return of(pair.first()) + (omitsSecond ? "" : Phrases.of(pair.joint()) + of(pair.second()));
    } else if (reason instanceof Each each) {
      return each(each.byName(), each.left());
    }
    return obstacle(reason);
  }

  private String placedBy(RelatedRule related) {
    return of(Topic.RULE.of(related.rule())) + " placed " + related.other();
  }

  /** Words what keeps a resource from a node or an action. */
  private String obstacle(Reason reason) {
    if (reason instanceof Failure failure) {
      return failure.resource() == null
          ? say("its %2$s on %1$s failed (%3$s)", failure.node(), failure.task(), failure.error())
          : "the %s of %s failed there (%s)"
              .formatted(failure.task(), failure.resource(), failure.error());
    } else if (reason instanceof FailureCount failures) {
      return failures(failures);
    } else if (reason instanceof FatalFailure fatal) {
      return of(fatal.reason());
    } else if (reason instanceof Banned ban) {
      return of(ban.reason())
          + (isNoun(ban.reason()) ? " " : ", which ")
          + say(Phrases.of(ban.effect()), ban.node());
    } else if (reason instanceof OwnRule rule) {
      return ownRule(rule, rule.effect());
    } else if (reason instanceof LocationBan ban) {
      return locationBan(ban, ban.id());
    } else if (reason instanceof Contradiction conflict) {
      return (conflict.isBan() ? "%s bans `%s` from `%s`" : "%s pins `%s` to `%s`")
          .formatted(
              conflict.id().startsWith(LocationConstraint.COMMAND_ID + "-")
                  ? "another command"
                  : constraint(conflict.id()),
              conflict.resource(),
              conflict.node());
    } else if (reason instanceof ConditionMet met) {
      return condition(met);
    } else if (reason instanceof Shortage shortage) {
      return note(shortage(shortage), users(shortage));
    } else if (reason instanceof Occupied occupied) {
      return occupied(occupied);
    } else if (reason instanceof Deadlock deadlock) {
      return deadlock(deadlock);
    } else if (reason instanceof Colocated colocated) {
      Via further = colocated.further();
      boolean namesId =
          colocated.colocation().score().isNegative()
              && isByNode(colocated)
              && !colocated.colocation().id().startsWith("#");
      return further != null
          ? via(further, colocated.node())
          : note(
              colocation(colocated),
              colocated.rule() != null && !isBeforeRelease04()
                  ? of(Topic.RULE.of(colocated.rule()))
                  : namesId ? "colocation `%s`".formatted(colocated.colocation().id()) : "");
    } else if (reason instanceof MemberBanned ban) {
      return say(
          "%2$s cannot run on %1$s, because %3$s", ban.node(), ban.member(), of(ban.reason()));
    } else if (reason instanceof MissedPromotion missed) {
      Colocation wish = missed.colocation();
      return "it is %s instance of %s, because the colocation `%s` is optional (score %s)"
          .formatted(
              missed.hasInstance() ? "beside an unpromoted" : "without the promoted",
              wish.primary(),
              wish.id(),
              wish.score());
    } else if (reason instanceof TooFewInstances few) {
      return "%1$s must start first with at least %2$d instances, but has %3$d (clone-min=%2$d)"
          .formatted(few.name(), few.minimum(), few.running());
    } else if (reason instanceof OtherAction other) {
      return Phrases.of(other.progress()).formatted(action(other));
    }
    return event(reason);
  }

  String shortage(Shortage shortage) {
    return shortage.missing().keySet().equals(Set.of(NodeCapacity.SERVICES))
        ? say("%s {has|have} insufficient capacity (service limit)", shortage.node())
        : say(
            "%s {lacks|lack} capacity (%s)",
            shortage.node(),
            shortage.missing().entrySet().stream()
                .map(amount -> amount.getValue() + " " + amount.getKey())
                .collect(Collectors.joining(" and ")));
  }

  private String users(Shortage shortage) {
    return shortage.users().isEmpty() ? "" : "in use by " + list(shortage.users());
  }

  private String occupied(Occupied occupied) {
    Reason hold = occupied.hold();
    String separation = of(occupied.separation());
    return decider(hold)
        .or(() -> hold.find(Configured.class).flatMap(set -> set.options().stream().findFirst()))
        .map(
            noun ->
                is(Length.SHORTER)
                    ? "%s holds the anti-colocated %s on %s"
                        .formatted(noun, occupied.other(), list(List.of(occupied.node())))
                    : separation + " and is held there by " + noun)
        .orElse(separation);
  }

  private String deadlock(Deadlock deadlock) {
    Stream<String> actions =
        deadlock.cycle().stream()
            .map(it -> "the %s of %s".formatted(it.task().text(), it.resource()));
    String rule = deadlock.rule();
    return (rule.isEmpty()
            ? "the orders form a cycle"
            : of(Topic.RULE.of(rule)) + " closes a cycle")
        + (is(Length.SHORTEST) ? "" : ": " + list(actions.toList()) + " wait for each other");
  }

  /** Words fencing and the past. */
  private String event(Reason reason) {
    if (reason instanceof NeedsFencing fencing) {
      return fencing(fencing);
    } else if (reason instanceof WasFenced fenced) {
      Fencing fencing = fenced.fencing();
      boolean omitsCause =
          fencing.reason().isEmpty() || fencing.isConfirmed() || is(Length.SHORTER);
      return say(
              fencing.isConfirmed()
                  ? "%s {was|were} confirmed to be off by an operator"
                  : "%s {was|were} fenced",
              fenced.node())
          + at(fencing.time())
          + (omitsCause ? "" : ", because " + fencing.reason());
    } else if (reason instanceof Moved moved) {
      return (isRestart(moved) ? "it was restarted" : "it moved there")
          + at(moved.move().time())
          + cause(moved);
    } else if (reason instanceof CheckFailed failure) {
      return new CheckWording(this).of(failure);
    } else if (reason instanceof RestartedByCheck restart) {
      return new CheckWording(this).of(restart);
    } else if (reason instanceof AfterEvent after) {
      return of(after.reason()) + after(after.event());
    } else if (reason instanceof HeldAfterStop held) {
      String hold = of(held.reason());
      String stay = decider(held.reason()).map("stays stopped because of "::concat).orElse(hold);
      return is(Length.SHORTEST) ? hold : "it stopped" + cause(held.stop()) + ", and " + stay;
    } else if (reason instanceof Arrived arrived) {
      return arrival(arrived);
    } else if (reason instanceof ThereSince there) {
      return is(Length.SHORTER)
          ? "it was there already, and " + of(there.reason())
          : "it has been there since %s, and no other node is possible now: %s"
              .formatted(date(there.time()), of(there.reason()));
    }
    return new ScoreWording(this).of(reason);
  }

  private String after(Reason event) {
    Reason shown = is(Length.SHORT) && event instanceof Noted noted ? noted.reason() : event;
    return is(Length.SHORTEST) ? "" : ", after " + of(shown);
  }

  private String via(Via via, String node) {
    return say(
        Phrases.of(via.link(), is(Length.SHORT)),
        via.name(),
        of(via.reason()),
        list(List.of(node)));
  }

  /** Gives the names with the same reason one clause, such as {@code n1 and n2 are in standby}. */
  private String each(Map<String, Reason> byName, String left) {
    Map<String, List<String>> groups = new LinkedHashMap<>();
    byName.forEach(
        (name, reason) ->
            groups
                .computeIfAbsent(
                    standingFor(name, List.of("*")).of(reason), first -> new ArrayList<>())
                .add(name));
    List<List<String>> shown = new ArrayList<>(groups.values());
    if (is(Length.SHORT) && shown.size() > length.maxClauses) {
      // A plain state, such as standby, says least.
      shown.sort(
          Comparator.comparing(names -> isPlain(Objects.requireNonNull(byName.get(names.get(0))))));
    }
    if (!isBeforeRelease04() && length.maxClauses > 1 && shown.size() > length.maxClauses) {
      // What made the resource leave its node is the trigger, even if it is a plain state.
      shown.sort(Comparator.comparing(names -> !names.contains(left)));
    }
    List<String> clauses = new ArrayList<>();
    for (List<String> names : shown.subList(0, Math.min(shown.size(), length.maxClauses))) {
      Wording wording = names.size() == 1 ? this : standingFor(names.get(0), names);
      clauses.add(wording.of(Objects.requireNonNull(byName.get(names.get(0)))));
    }
    int more = shown.size() - clauses.size();
    if (more > 0 && !is(Length.SHORTEST)) {
      clauses.add(
          isBeforeRelease04()
              ? more + " similar reasons"
              : more == 1 ? "1 more reason" : more + " more reasons");
    }
    return join(clauses, ", and ");
  }

  static boolean isPlain(Reason reason) {
    Reason bare = reason.bare();
    return bare instanceof About || bare instanceof Between || bare instanceof WasFenced;
  }

  private Wording standingFor(String name, List<String> names) {
    return new Wording(length, former, name, names);
  }

  private String failures(FailureCount failures) {
    boolean isInfinite = failures.count() >= Score.LIMIT;
    String count =
        say(
            isInfinite ? "it failed on %s" : "it failed %2$d times on %1$s",
            failures.node(),
            failures.count());
    Failure last = failures.last();
    if (last == null) {
      return count;
    }
    return isInfinite || failures.count() == 1
        ? of(last)
        : is(Length.SHORT)
            ? note(count, last.error())
            : count + ", most recently because " + of(last);
  }

  private static boolean isNoun(Reason reason) {
    return reason instanceof Derived derived && !(reason instanceof FatalFailure)
        ? isNoun(derived.reason())
        : reason instanceof About about
            && (about.topic() == Topic.QUOTED || about.topic() == Topic.RULE_APPLIES);
  }

  String ownRule(OwnRule rule, Effect effect) {
    Long until = rule.until();
    Reason event = rule.event();
    String text =
        of(Topic.RULE.of(rule.rule()))
            + " "
            + say(Phrases.of(effect), rule.node())
            + (until == null ? "" : " until " + date(until));
    return note(text, is(Length.SHORTEST) ? "" : rule.note())
        + (event == null || is(Length.SHORTER) ? "" : ", because " + of(event));
  }

  String locationBan(LocationBan ban, String id) {
    if (LocationConstraint.isMadeByCommand(id) && ban.effect() == Effect.BANS) {
      return say("it is banned from %s by a command", ban.node());
    }
    return (LocationConstraint.isMadeByCommand(id) ? "a command" : constraint(id))
        + " "
        + say(Phrases.of(ban.effect()), ban.node());
  }

  private static String constraint(String id) {
    return "the constraint `%s`".formatted(id);
  }

  private static String condition(ConditionMet met) {
    if (met.test() instanceof AttributeTest test) {
      String comparison = COMPARISONS.get(test.operation());
      return met.value() == null
          ? test.attribute() + " is not set"
          : test.attribute()
              + "="
              + met.value()
              + (comparison == null ? "" : ", %s %s".formatted(comparison, test.value()));
    }
    DateTest test = (DateTest) met.test();
    return test.spec().isEmpty()
        ? (test.end() != null ? "until " + test.end() : "since " + test.start())
        : test.spec().entrySet().stream()
            .map(part -> part.getKey() + "=" + part.getValue())
            .sorted()
            .collect(Collectors.joining(", "));
  }

  private static boolean isByNode(Colocated colocated) {
    return colocated.colocation().nodeAttribute().equals(Colocation.NODE);
  }

  String colocation(Colocated colocated) {
    Colocation colocation = colocated.colocation();
    if (colocated.otherNodes().isEmpty()) {
      return colocated.isPromoted()
          ? "it needs %s, which is not promoted".formatted(colocated.other())
          : byNode(colocated);
    }
    return isByNode(colocated)
        ? byNode(colocated)
        : "the colocation `%s` requires %s `%s` as %s has on %s"
            .formatted(
                colocation.id(),
                colocation.score().isNegative() ? "not the same" : "the same",
                colocation.nodeAttribute(),
                other(colocated),
                list(colocated.otherNodes()));
  }

  /** Words a colocation as if it compared nodes, and not their attributes. */
  String byNode(Colocated colocated) {
    return colocated.colocation().score().isNegative()
        ? of(Relation.SEPARATED.of(colocated.node(), other(colocated)))
        : other(colocated)
            + ", which must be on the same node, "
            + (colocated.otherNodes().isEmpty()
                ? "does not run"
                : "is on " + list(colocated.otherNodes()));
  }

  private static String other(Colocated colocated) {
    if (colocated.isPromoted()) {
      return "the promoted instance of " + colocated.other();
    }
    Colocation colocation = colocated.colocation();
    boolean isUnpromoted =
        colocation.primaryRole() == Role.UNPROMOTED
            && colocation.primary().equals(colocated.other());
    return (isUnpromoted ? "an unpromoted instance of " : "") + colocated.other();
  }

  private static String action(OtherAction action) {
    return "the %s of %s%s"
        .formatted(
            action.task(), action.resource(), action.node() == null ? "" : " on " + action.node());
  }

  /** If the fencing does not happen, that matters more than its cause. */
  private String fencing(NeedsFencing fencing) {
    Reason obstacle = fencing.obstacle();
    String need =
        say("{has|have} to be fenced", fencing.node())
            + (fencing.isAwaited() ? " first" : "")
            + (is(obstacle == null ? Length.SHORTEST : Length.SHORT)
                ? ""
                : ", because " + of(fencing.reason()));
    String attempts =
        fencing.failures() == 1 ? "%d attempt%s has failed" : "%d attempts%s have failed";
    if (obstacle instanceof NoUsableDevice missing) {
      List<String> causes =
          missing.causes().stream()
              .map(this::of)
              .distinct()
              .limit(is(Length.SHORTER) ? 1 : 2)
              .toList();
      return say("no fencing device can fence %s (%s)", fencing.node(), join(causes, ", and "))
          + (is(Length.SHORTER) ? "" : ", which " + need)
          + (fencing.failures() == 0 || is(Length.SHORT)
              ? ""
              : ", and " + attempts.formatted(fencing.failures(), ""));
    }
    String text = say("%s ", fencing.node()) + need;
    if (obstacle instanceof FailedAttempts failed) {
      String means =
          " with " + (failed.devices().isEmpty() ? "its watchdog" : list(failed.devices()));
      return text
          + ", but "
          + note(
              attempts.formatted(fencing.failures(), means),
              is(Length.SHORTEST) ? "" : failed.error());
    }
    return obstacle == null
        ? text
        : text + say(", but {is|are} not fenced: ", fencing.node()) + of(obstacle);
  }

  private static boolean isRestart(Moved moved) {
    return moved.move().source().equals(moved.move().target());
  }

  private String cause(Moved moved) {
    Reason event = moved.event();
    if (event instanceof WasFenced fenced && is(Length.SHORT) && !fenced.fencing().isConfirmed()) {
      return ", after %s was fenced".formatted(fenced.node());
    }
    return event != null
        ? ", after " + of(event)
        : ", " + Objects.requireNonNullElse(moved.move().reason(), "after its scores changed");
  }

  String past(String subject, Moved moved) {
    Move move = moved.move();
    String what =
        isRestart(moved)
            ? "was restarted on " + move.target()
            : "moved from %s to %s".formatted(move.source(), move.target());
    return "%s %s%s%s.".formatted(subject, what, at(move.time()), cause(moved));
  }

  /** If what moved the resource still applies, the present says all. */
  private String arrival(Arrived arrived) {
    Moved moved = arrived.moved();
    if (!isRestart(moved) && Sentences.toRemember(arrived.reason()).equals(moved.move().reason())) {
      return of(arrived.reason());
    }
    String stay =
        decider(arrived.reason())
            .map(" because of "::concat)
            .orElseGet(() -> ", because " + of(arrived.reason()));
    return of(moved) + (is(Length.SHORTER) ? "" : "; it stays" + stay);
  }

  /** Words only the nearest cause, or else the setting or rule that decided. */
  String brief(Reason cited) {
    Reason reason = cited.bare();
    if (reason instanceof Each each && each.causes().size() == 1) {
      return brief(each.causes().get(0));
    } else if (reason instanceof Tie tie) {
      return "equal scores; " + of(tie.reason());
    } else if (reason instanceof NeedsFencing fencing) {
      return "the fencing of " + fencing.node();
    } else if (reason instanceof Via via
        && (via.link() == Link.PRIMARY_THERE || via.link() == Link.PROMOTED_THERE)) {
      return "it follows " + via.name();
    } else if (reason instanceof Colocated apart
        && apart.further() == null
        && apart.rule() == null
        && apart.colocation().score().isNegative()) {
      return "it must stay apart from " + other(apart);
    }
    return decider(reason).orElseGet(() -> of(reason));
  }

  String toRemember(Reason reason) {
    if (reason instanceof Tie tie) {
      return "because of equal scores"
          + (tie.lacksStickiness() ? " and no `resource-stickiness`" : "");
    }
    return decider(reason)
        .map("because of "::concat)
        .orElseGet(() -> "for this reason at the time: " + of(reason));
  }

  /** Returns a noun phrase for the setting or rule at the end of a chain of reasons. */
  private Optional<String> decider(Reason reason) {
    if (reason instanceof Noted noted) {
      return decider(noted.reason()).map(noun -> note(noun, notes(noted.notes())));
    } else if (reason instanceof RelatedRule related) {
      return is(Length.SHORTEST)
          ? Optional.of(of(Topic.RULE.of(related.rule())) + " for " + related.other())
          : decider(related.reason()).map(noun -> note(noun, placedBy(related)));
    } else if (reason instanceof AfterEvent after) {
      return decider(after.reason()).map(noun -> noun + after(after.event()));
    } else if (reason instanceof OwnRule rule) {
      return Optional.of(note(of(Topic.RULE.of(rule.rule())), is(Length.SHORT) ? "" : rule.note()));
    } else if (reason instanceof LocationBan ban) {
      return Optional.of(
          LocationConstraint.isMadeByCommand(ban.id())
              ? "a ban by a command"
              : constraint(ban.id()));
    } else if (reason instanceof Colocated colocated && colocated.further() == null) {
      if (colocated.rule() != null) {
        return Optional.of(of(Topic.RULE.of(colocated.rule())));
      }
      String id = colocated.colocation().id();
      return Optional.of(
          (id.startsWith("#") ? "its colocation" : "the colocation `%s`".formatted(id))
              + " with "
              + other(colocated));
    } else if (reason instanceof Shortage shortage) {
      return Optional.of(note("a lack of capacity on " + shortage.node(), users(shortage)));
    } else if (reason instanceof About about && about.topic() == Topic.UNHEALTHY) {
      return Optional.of(say("the health of %s", about.names()));
    } else if (reason == Condition.NO_QUORUM) {
      return Optional.of("a loss of quorum");
    } else if (reason instanceof OtherAction other) {
      return Optional.of(action(other));
    } else if (reason == Condition.PARAMETERS_CHANGED || reason == Condition.AGENT_REPLACED) {
      return Optional.of(
          "a change of its " + (reason == Condition.AGENT_REPLACED ? "agent" : "parameters"));
    } else if (reason instanceof Outscored || reason instanceof Together) {
      return new ScoreWording(this).decider(reason);
    }
    return reason.causes().size() == 1 ? decider(reason.causes().get(0)) : Optional.empty();
  }

  String at(long time) {
    return is(Length.SHORTEST) ? "" : " at " + date(time);
  }

  static String date(long millis) {
    return DATE.format(Instant.ofEpochMilli(millis));
  }

  String say(String phrase, String name, Object... more) {
    return say(phrase, List.of(name), more);
  }

  /** Fills in a phrase. Its first argument is a list of names, with which its verbs agree. */
  private String say(String phrase, List<String> names, Object... more) {
    int count = expand(names).size();
    String form = count == 1 ? "$1" : count == 0 ? "$3" : "$2";
    return FORMS
        .matcher(phrase)
        .replaceAll(form)
        .formatted(Stream.concat(Stream.of(list(names)), Stream.of(more)).toArray());
  }

  private List<String> expand(List<String> names) {
    return !all.isEmpty() && names.equals(List.of(one)) ? all : names;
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

  /** Adds up to two options that a text does not name yet. */
  private static String withOptions(String text, List<String> options) {
    return note(
        text,
        options.stream()
            .filter(option -> !text.contains(option.substring(0, option.indexOf('='))))
            .limit(2)
            .collect(Collectors.joining(", ")));
  }

  /** Adds details in parentheses, which may be there already. */
  static String note(String text, String details) {
    return details.isEmpty()
        ? text
        : text.endsWith(")")
            ? "%s; %s)".formatted(text.substring(0, text.length() - 1), details)
            : "%s (%s)".formatted(text, details);
  }
}
