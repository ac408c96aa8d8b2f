package dev.drover.scheduler.explanation;

import dev.drover.model.fact.Unclean;
import dev.drover.model.plan.StateReference;
import dev.drover.model.plan.SubjectExplanation.Advice;
import dev.drover.model.plan.SubjectExplanation.Cause;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * States in words why something is as it is.
 *
 * @param text a clause, such as {@code n1 is in standby}
 * @param facts the conclusions of rules that it is based on
 * @param references parts of the cluster state that no rule has judged, such as a colocation
 * @param reasons further reasons that it follows from
 * @param advice what an operator can do about it
 * @param formerText the clause without the details that release 0.2.0 lacked. Users' expectations
 *     quote it.
 */
record Reason(
    String text,
    List<Object> facts,
    List<StateReference> references,
    List<Reason> reasons,
    List<Advice> advice,
    String formerText) {
  private static final int MAX_CLAUSES = 3;
  private static final int MAX_NAMES = 6;

  /** Stands for the names of nodes in a text. */
  private static final String NODE = "\u0000";

  Reason(String text, List<Object> facts, List<StateReference> references, List<Reason> reasons) {
    this(text, facts, references, reasons, List.of(), text);
  }

  /** Creates a reason that follows from others. */
  static Reason from(String text, Reason... reasons) {
    return new Reason(text, List.of(), List.of(), List.of(reasons));
  }

  /** Returns the same reason in other words. The former text stays. */
  Reason reworded(String newText) {
    return new Reason(newText, facts, references, reasons, advice, formerText);
  }

  Reason withFormerText(String former) {
    return new Reason(text, facts, references, reasons, advice, former);
  }

  Reason withAdvice(List<Advice> newAdvice) {
    return new Reason(text, facts, references, reasons, newAdvice, formerText);
  }

  /** Returns the advice of this reason and of all that it follows from. */
  List<Advice> allAdvice() {
    return Stream.concat(
            advice.stream(), reasons.stream().flatMap(each -> each.allAdvice().stream()))
        .distinct()
        .toList();
  }

  /** Creates a reason that follows from a fact. */
  static Reason of(String text, Object fact) {
    return new Reason(text, List.of(fact), List.of(), List.of());
  }

  /** Creates a reason that is known without a fact. */
  static Reason of(String text) {
    return new Reason(text, List.of(), List.of(), List.of());
  }

  /**
   * Creates a reason from what keeps a resource away from each node. Nodes with the same reason
   * share a clause, such as {@code n1 and n2 are in standby}. Reasons that nobody can change are
   * left out if there are others.
   *
   * @param byNode the reasons by the name of the node, which must not be empty
   */
  static Reason ofNodes(Map<String, Reason> byNode, ExplanationContext context) {
    Predicate<Reason> lacksReferences =
        reason -> !reason.facts.isEmpty() && reason.allReferences(context.citations).isEmpty();
    Predicate<Reason> isByOwnRule =
        reason ->
            reason.facts.stream().anyMatch(fact -> context.ownRules.findRule(fact).isPresent());
    Predicate<Reason> isFencing =
        reason -> reason.facts.stream().anyMatch(Unclean.class::isInstance);
    return ofNodesExcept(byNode, lacksReferences.and(isByOwnRule.or(isFencing).negate()))
        .withFormerText(ofNodesExcept(byNode, lacksReferences).formerText);
  }

  private static Reason ofNodesExcept(Map<String, Reason> byNode, Predicate<Reason> isLeftOut) {
    Map<String, Reason> remaining = new LinkedHashMap<>(byNode);
    remaining.values().removeIf(isLeftOut);
    return ofNodes(remaining.isEmpty() ? byNode : remaining);
  }

  /** Creates a reason from those of several nodes, and leaves none out. */
  static Reason ofNodes(Map<String, Reason> byNode) {
    if (byNode.size() == 1) {
      return byNode.values().iterator().next();
    }
    return new Reason(
            joinByNode(byNode, Reason::text), List.of(), List.of(), List.copyOf(byNode.values()))
        .withFormerText(joinByNode(byNode, Reason::formerText));
  }

  private static String joinByNode(Map<String, Reason> byNode, Function<Reason, String> textOf) {
    Map<String, List<String>> nodesByText = new LinkedHashMap<>();
    byNode.forEach(
        (node, reason) ->
            nodesByText
                .computeIfAbsent(
                    replaceNode(textOf.apply(reason), node, NODE), text -> new ArrayList<>())
                .add(node));
    List<String> clauses = new ArrayList<>();
    nodesByText.forEach((text, nodes) -> clauses.add(describe(text, nodes)));
    return join(clauses, MAX_CLAUSES);
  }

  /** Returns whether a text contains the name of a node. */
  static boolean names(String text, String node) {
    return wholeWord(node).matcher(text).find();
  }

  private static String replaceNode(String text, String node, String replacement) {
    return wholeWord(node).matcher(text).replaceAll(Matcher.quoteReplacement(replacement));
  }

  private static Pattern wholeWord(String name) {
    return Pattern.compile("(?<![\\w-])" + Pattern.quote(name) + "(?![\\w-])");
  }

  private static String describe(String text, List<String> nodes) {
    if (nodes.size() == 1) {
      return text.replace(NODE, nodes.get(0));
    }
    String plural =
        text.replaceFirst("^" + NODE + " is ", NODE + " are ")
            .replaceFirst("^" + NODE + " was ", NODE + " were ")
            .replaceFirst("^" + NODE + " has ", NODE + " have ")
            .replaceFirst("^" + NODE + " lacks ", NODE + " lack ")
            .replace("because " + NODE + " is ", "because " + NODE + " are ")
            .replace(", which has to be fenced", ", which have to be fenced")
            .replace("because it has never joined", "because they have never joined")
            .replace(", but is not fenced", ", but are not fenced")
            .replace("its connection is restored", "their connections are restored");
    return plural.replace(NODE, joinNames(nodes));
  }

  /** Lists names as in a sentence. Of many names it shows the first. */
  static String joinNames(List<String> names) {
    int last = names.size() > MAX_NAMES ? MAX_NAMES - 1 : names.size() - 1;
    String end = names.size() > MAX_NAMES ? names.size() - last + " more" : "";
    return last < 1
        ? String.join("", names)
        : String.join(", ", names.subList(0, last))
            + " and "
            + (end.isEmpty() ? names.get(last) : end);
  }

  /** Returns the parts of the cluster state behind this reason and all that it follows from. */
  Set<StateReference> allReferences(CitationFinder citations) {
    Set<StateReference> found = new LinkedHashSet<>(references);
    facts.forEach(fact -> citations.findReferences(fact).forEach(found::add));
    reasons.forEach(reason -> found.addAll(reason.allReferences(citations)));
    return found;
  }

  /** Returns the rules and the parts of the cluster state behind this reason. */
  List<Cause> toCauses(CitationFinder citations) {
    return Stream.of(
            facts.stream().flatMap(fact -> citations.causesOf(fact).stream()),
            references.stream().map(CitationFinder::cite),
            reasons.stream()
                .map(reason -> new Cause(reason.text(), null, reason.toCauses(citations)))
                .filter(cause -> !cause.causes().isEmpty()))
        .flatMap(causes -> causes)
        .distinct()
        .toList();
  }

  /** Adds details in parentheses, which may be there already. */
  static String withDetails(String text, String details) {
    return details.isEmpty()
        ? text
        : text.endsWith(")")
            ? "%s; %s)".formatted(text.substring(0, text.length() - 1), details)
            : "%s (%s)".formatted(text, details);
  }

  /** Joins clauses as in a sentence. Of many clauses it contains the first ones. */
  static String join(List<String> clauses, int maximum) {
    List<String> distinct = new ArrayList<>(new LinkedHashSet<>(clauses));
    if (distinct.size() > maximum) {
      int more = distinct.size() - maximum;
      distinct = new ArrayList<>(distinct.subList(0, maximum));
      distinct.add("%d similar reasons".formatted(more));
    }
    int last = distinct.size() - 1;
    return last < 1
        ? String.join("", distinct)
        : String.join(", ", distinct.subList(0, last)) + ", and " + distinct.get(last);
  }
}
