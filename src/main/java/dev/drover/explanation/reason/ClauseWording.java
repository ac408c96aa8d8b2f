package dev.drover.explanation.reason;

import dev.drover.explanation.reason.Reason.About;
import dev.drover.explanation.reason.Reason.Between;
import dev.drover.explanation.reason.Reason.Cited;
import dev.drover.explanation.reason.Reason.Condition;
import dev.drover.explanation.reason.Reason.Configured;
import dev.drover.explanation.reason.Reason.Each;
import dev.drover.explanation.reason.Reason.Joint;
import dev.drover.explanation.reason.Reason.Noted;
import dev.drover.explanation.reason.Reason.Pair;
import dev.drover.explanation.reason.Reason.RelatedRule;
import dev.drover.explanation.reason.Reason.Topic;
import dev.drover.explanation.reason.Reason.Via;
import dev.drover.explanation.reason.Wording.Length;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

/** Puts into words the reasons that are a fixed phrase, or that consist of other reasons. */
final class ClauseWording {
  private final Wording wording;

  ClauseWording(Wording wording) {
    this.wording = wording;
  }

  String of(Cited cited) {
    return wording.of(cited.reason());
  }

  String of(Configured configured) {
    return withOptions(wording.of(configured.reason()), configured.options());
  }

  String of(Noted noted) {
    return Wording.note(wording.of(noted.reason()), wording.notes(noted.notes()));
  }

  String of(Condition condition) {
    return wording.say(Phrases.of(condition), List.of(wording.representative()));
  }

  String of(About about) {
    return wording.say(Phrases.of(about.topic()), about.names());
  }

  String of(Between between) {
    return wording.say(Phrases.of(between.relation()), between.names(), between.other());
  }

  String of(Via via) {
    return via.isDetour() ? wording.of(via.reason()) : via(via.end(), "");
  }

  String of(RelatedRule related) {
    return Wording.note(
        wording.of(related.reason()), wording.is(Length.SHORTEST) ? "" : placedBy(related));
  }

  String of(Pair pair) {
    boolean omitsSecond =
        pair.joint() == Joint.ASIDE
            ? wording.is(Length.SHORTER)
            : pair.joint() == Joint.AMONG_THE_REST && wording.is(Length.SHORT);
    return wording.of(pair.first())
        + (omitsSecond ? "" : Phrases.of(pair.joint()) + wording.of(pair.second()));
  }

  String of(Each each) {
    return each(each.byName(), each.left());
  }

  String placedBy(RelatedRule related) {
    return wording.of(Topic.RULE.of(related.rule())) + " placed " + related.other();
  }

  String via(Via via, String node) {
    return wording.say(
        wording.glossary().of(via.link(), node),
        via.name(),
        wording.of(via.reason()),
        wording.list(List.of(node)));
  }

  /** Gives the names with the same reason one clause, such as {@code n1 and n2 are in standby}. */
  private String each(Map<String, Reason> byName, String left) {
    Map<String, List<String>> groups = new LinkedHashMap<>();
    byName.forEach((name, reason) ->
        groups
            .computeIfAbsent(
                wording.standingFor(name, List.of("*")).of(reason), first -> new ArrayList<>())
            .add(name));
    List<List<String>> shown = new ArrayList<>(groups.values());
    if (shown.size() > wording.length().maxClauses) {
      shown.sort(
          Comparator.comparing(names ->
              Relevance.of(
                  Objects.requireNonNull(byName.get(names.get(0))), names.contains(left))));
    }
    List<String> clauses = new ArrayList<>();
    for (List<String> names :
        shown.subList(0, Math.min(shown.size(), wording.length().maxClauses))) {
      Wording forNames = names.size() == 1 ? wording : wording.standingFor(names.get(0), names);
      clauses.add(forNames.of(Objects.requireNonNull(byName.get(names.get(0)))));
    }
    int more = shown.size() - clauses.size();
    if (more > 0 && !wording.is(Length.SHORTEST)) {
      clauses.add(omitted(more));
    }
    return Wording.join(clauses.stream().distinct().toList(), ", and ");
  }

  private static String omitted(int count) {
    return count == 1 ? "1 more reason" : count + " more reasons";
  }

  /** Adds up to two options that a text does not name yet. */
  private static String withOptions(String text, List<String> options) {
    return Wording.note(
        text,
        options.stream()
            .filter(option -> !text.contains(option.substring(0, option.indexOf('='))))
            .limit(2)
            .collect(Collectors.joining(", ")));
  }
}
