package dev.drover.simulator;

import dev.drover.format.report.transition.ExplanationReport;
import dev.drover.model.config.Configuration;
import dev.drover.model.plan.Action;
import dev.drover.model.plan.Decision;
import dev.drover.model.plan.Decision.Derivation;
import dev.drover.model.plan.Decision.ResourcePlacement;
import dev.drover.model.plan.NodeAssessment;
import dev.drover.model.plan.ResourceAssessment;
import dev.drover.model.status.InstanceName;
import dev.drover.simulator.StepReport.DecisionRound;
import dev.drover.simulator.StepReport.PartitionView;
import dev.drover.simulator.cluster.ServiceNames;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Collects the reasons that decisions gave for an action, a resource or a node. */
public final class DecisionReasons {
  private final Configuration configuration;
  private final List<Decision> decisions;
  private final List<Decision> finalDecisions;
  private final List<String> notes;

  DecisionReasons(StepReport step) {
    configuration = step.configuration();
    decisions = step.rounds().stream().map(DecisionRound::decision).toList();
    finalDecisions = step.views().stream().map(PartitionView::decision).toList();
    notes = step.notes();
  }

  /**
   * Returns every reason that the plans, the derivations behind them or the notes of the step give
   * for a subject.
   *
   * @param subject an action such as {@code start web on node1}, a resource or a node; a group or
   *     clone also stands for its members
   */
  List<String> reasonsFor(String subject) {
    Set<String> reasons = new LinkedHashSet<>();
    List<String> words = List.of(subject.strip().split("\\s+"));
    String name = subjectName(words);
    Stream.concat(Stream.of(name), ServiceNames.primitivesOf(configuration, name))
        .distinct()
        .map(part -> words.stream().map(word -> word.equals(name) ? part : word).toList())
        .forEach(expanded -> addReasons(expanded, reasons));
    return List.copyOf(reasons);
  }

  private void addReasons(List<String> words, Set<String> reasons) {
    for (Decision decision : decisions) {
      for (Action action : decision.transition().actions()) {
        if (action.reason() != null && concerns(action, words)) {
          reasons.add(action.reason());
        }
      }
      for (NodeAssessment node : decision.assessment().nodes()) {
        if (node.uncleanReason() != null && words.contains(node.name())) {
          reasons.add(node.uncleanReason());
        }
      }
      for (ResourcePlacement resourcePlacement : decision.placements().values()) {
        if (resourcePlacement.reason() != null && words.contains(resourcePlacement.resource())) {
          reasons.add(resourcePlacement.reason());
        }
      }
      addDerivations(decision, words, reasons);
    }
    String name = subjectName(words);
    notes.stream().filter(note -> ExplanationReport.containsWord(note, name)).forEach(reasons::add);
  }

  private static boolean concerns(Action action, List<String> words) {
    String subject = action.resource() == null ? action.node() : action.resource();
    boolean named = subject != null && words.contains(subject);
    return named
        && (words.size() == 1
            || words.contains(action.task().text())
            || words.contains("fence")
            || words.get(0).equals("unfence"));
  }

  /**
   * Adds the derivations of all facts that name the subject or a resource that contains it, back to
   * their first sources.
   */
  private static void addDerivations(Decision decision, List<String> words, Set<String> reasons) {
    Map<String, List<Derivation>> byFact =
        decision.derivations().stream().collect(Collectors.groupingBy(Derivation::fact));
    Set<String> subjects = withContainingResources(decision, subjectName(words));
    Deque<Derivation> toFollow = new ArrayDeque<>();
    decision.derivations().stream()
        .filter(derivation ->
            subjects.stream()
                .anyMatch(subject -> ExplanationReport.containsWord(derivation.fact(), subject)))
        .forEach(toFollow::add);
    Set<Derivation> seen = new HashSet<>(toFollow);
    while (!toFollow.isEmpty()) {
      Derivation derivation = toFollow.remove();
      reasons.add(derivation.fact() + ": " + derivation.rule());
      for (String fact : derivation.sourceFacts()) {
        List<Derivation> sources = byFact.getOrDefault(fact, List.of());
        if (sources.isEmpty()) {
          reasons.add(fact);
        }
        sources.stream().filter(seen::add).forEach(toFollow::add);
      }
    }
  }

  /** Returns the resource or node of an action, or the subject itself if it is a single name. */
  private static String subjectName(List<String> words) {
    return words.get(words.size() == 1 ? 0 : 1);
  }

  /**
   * Adds the groups and clones that contain a resource, because decisions about them also concern
   * their members.
   */
  private static Set<String> withContainingResources(Decision decision, String subject) {
    Set<String> names = new LinkedHashSet<>(Set.of(subject));
    Predicate<ResourceAssessment> isSubject =
        part -> part.id().equals(subject) || part.baseName().equals(subject);
    for (ResourceAssessment resource : decision.assessment().allResources().toList()) {
      if (resource.selfAndDescendants().anyMatch(isSubject)) {
        names.add(resource.id());
      }
    }
    return names;
  }

  /**
   * Returns the sentences of {@code drover why} about a subject.
   *
   * @param subject a primitive, instance, group, clone, bundle or node, or an action on it
   */
  Stream<String> sentencesFor(String subject) {
    String name = subjectName(List.of(subject.strip().split("\\s+")));
    return Stream.concat(finalDecisions.stream(), decisions.stream())
        .flatMap(decision -> decision.explanation().sentencesAbout(name));
  }

  /** Returns whether a reason for the subject contains the words, in upper or lower case. */
  boolean containReason(String subject, String words) {
    return anyContains(reasonsFor(subject).stream(), words)
        || anyContains(sentencesFor(subject), words)
        || anyContains(timelineReasonsFor(subject), words);
  }

  private Stream<String> timelineReasonsFor(String subject) {
    List<String> words = List.of(subject.strip().split("\\s+"));
    List<String> names =
        Stream.concat(words.stream(), ServiceNames.primitivesOf(configuration, subjectName(words)))
            .toList();
    Predicate<Action> isMeant =
        action ->
            names.contains(
                    InstanceName.primitiveOf(
                        Objects.toString(action.resource(), String.valueOf(action.node()))))
                && (words.size() == 1
                    || words.contains(action.task().text())
                    || action.resource() == null);
    return decisions.stream()
        .flatMap(decision ->
            decision.transition().executedActions().stream()
                .filter(isMeant)
                .flatMap(action -> decision.explanation().explainAction(action).stream()));
  }

  /** Returns whether a reason contains the words, in upper or lower case. */
  public static boolean anyContains(Stream<String> reasons, String words) {
    String wanted = words.toLowerCase(Locale.ROOT);
    return reasons.anyMatch(reason -> reason.toLowerCase(Locale.ROOT).contains(wanted));
  }
}
