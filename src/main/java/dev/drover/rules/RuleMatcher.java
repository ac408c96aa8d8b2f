package dev.drover.rules;

import dev.drover.rules.RuleMatches.Match;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.drools.model.Condition;
import org.drools.model.Rule;
import org.jspecify.annotations.Nullable;
import org.kie.api.KieBase;
import org.kie.api.runtime.KieSession;

/**
 * Matches one rule against given facts, without firing it. Like {@link RuleCoverage}, it uses
 * companions that have only the first conditions of the rule.
 */
public final class RuleMatcher {
  /** The number of matches that are kept for the rule, and for each of its beginnings. */
  public static final int MAX_MATCHES = 1000;

  private final Rule rule;
  private final List<Condition> parts;
  private final KieBase companions;

  RuleMatcher(Rule rule, ClassLoader loader) {
    this.rule = rule;
    parts =
        rule.getView().getSubConditions().stream()
            .filter(part -> part.getType() != Condition.Type.CONSEQUENCE)
            .toList();
    List<Rule> beginnings =
        IntStream.rangeClosed(1, parts.size())
            .mapToObj(count -> RuleCoverage.createCompanion(rule, Integer.toString(count), count))
            .toList();
    companions = new RuleModels(beginnings, loader).build(null);
  }

  /** Returns the matches, or the first condition that fails. */
  public RuleMatches match(List<Object> facts) {
    Map<Integer, Set<Match>> byPartCount = findMatches(facts);
    List<Match> before = List.of(new Match(List.of(), Map.of()));
    for (int part = 0; part < parts.size(); part++) {
      Set<Match> matches = byPartCount.get(part + 1);
      if (matches == null) {
        int failed = part;
        int condition =
            (int) RuleCoverage.conditionEnds(rule).stream().filter(end -> end <= failed).count();
        return new RuleMatches(
            List.of(), new NearMissFinder(facts, before).find(condition, parts.get(part)));
      }
      before = matches.stream().sorted(Comparator.comparing(Match::toString)).toList();
    }
    return new RuleMatches(before, null);
  }

  private Map<Integer, Set<Match>> findMatches(List<Object> facts) {
    Map<Integer, Set<Match>> byPartCount = new HashMap<>();
    KieSession session = companions.newKieSession();
    try {
      facts.forEach(session::insert);
      session.getAgenda().getAgendaGroup(rule.getAttribute(Rule.Attribute.AGENDA_GROUP)).setFocus();
      session.fireAllRules(match -> {
        Set<Match> found =
            byPartCount.computeIfAbsent(
                Integer.valueOf(match.getRule().getName()), first -> new LinkedHashSet<>());
        if (found.size() < MAX_MATCHES) {
          found.add(read(match));
        }
        return false;
      });
    } finally {
      session.dispose();
    }
    return byPartCount;
  }

  private static Match read(org.kie.api.runtime.rule.Match match) {
    Map<String, @Nullable Object> variables = new TreeMap<>();
    match.getDeclarationIds().forEach(name -> variables.put(name, match.getDeclarationValue(name)));
    return new Match(Conclusion.onlyFacts(match.getObjects()), variables);
  }
}
