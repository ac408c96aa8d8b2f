package dev.drover.rules.compiler;

import com.github.javaparser.ast.expr.StringLiteralExpr;
import dev.drover.format.SpellingSuggestion;
import dev.drover.model.status.InstanceName;
import dev.drover.rules.compiler.RuleOutline.FactConclusion;
import dev.drover.rules.compiler.RuleOutline.FactCondition;
import dev.drover.rules.source.BuiltInRules;
import dev.drover.rules.source.InvalidRulesException.RuleProblem;
import dev.drover.rules.source.RuleFolder;
import dev.drover.rules.source.RuleFolder.RuleFile;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the resources, nodes and attributes that a user's rules name literally. */
public final class RuleLiterals {
  private static final Pattern COMPARISON =
      Pattern.compile("(?<![\\w$.])(\\w+?)(?:[=!]=(\"[^\"]*\")|(?:not)?in\\(([^)]*)\\))");
  private static final Pattern QUOTED = Pattern.compile("\"([^\"]+)\"");
  private static final Pattern THRESHOLD =
      Pattern.compile("(?:[<>]=?|[=!]=)(-?\\d{1,18}(?:\\.\\d{1,18})?)\\b");
  private static final Pattern RESOURCE_FIELD =
      Pattern.compile(
          "Resource\\.id|\\w+\\.(resource|dependent|provider|group|member|parent|outermost|baseName|whole)|Precedes\\.(first|next)|PlacedWith\\.primary");
  private static final Pattern PRIMITIVE_FIELD =
      Pattern.compile(
          "ConfiguredPrimitive\\.name|(Active|LastLocation|LastStart|PassedChecks|PastMove|ResourceUtilization)\\.resource");
  private static final Pattern NODE_FIELD =
      Pattern.compile("Node\\.id|\\w+\\.node|PastMove\\.(source|target)");

  /**
   * The names that exist in some clusters, without instance numbers.
   *
   * @param clonesByMember the clone or bundle around each resource that only occurs inside of one
   */
  public record ClusterNames(
      Set<String> resources,
      Set<String> primitives,
      Set<String> nodeIds,
      Set<String> nodeNames,
      Map<String, String> clonesByMember) {
    List<String> idsOutsideOfClones() {
      return resources.stream().filter(name -> !clonesByMember.containsKey(name)).toList();
    }
  }

  /** A text that a field, such as {@code Ban.node}, is compared with or set to. */
  private record Literal(String field, String text, int offset) {}

  private final RuleFolder ownFiles;
  private final List<RuleOutline> rules;

  /** Reads the files that differ from the built-in ones. */
  public RuleLiterals(RuleFolder folder) {
    Collection<String> builtIn = BuiltInRules.read().textsByName().values();
    List<RuleFile> own =
        folder.files().stream().filter(file -> !builtIn.contains(file.text())).toList();
    ownFiles = new RuleFolder(folder.path(), own);
    rules =
        own.isEmpty()
            ? List.of()
            : SuspiciousRuleFinder.readOutlines(
                ownFiles, FactVocabulary.ofModel(), new ArrayList<>());
  }

  /** Returns a problem for each name that does not exist, or is of the wrong kind. */
  public List<RuleProblem> findUnknown(ClusterNames names) {
    Stream<RuleProblem> unknown =
        rules.stream()
            .flatMap(rule ->
                Stream.concat(
                        rule.conditions().stream().flatMap(RuleLiterals::read),
                        rule.conclusions().stream().flatMap(RuleLiterals::read))
                    .flatMap(literal -> check(rule, literal, names)));
    return Stream.concat(unknown, InstanceNameCheck.check(ownFiles, rules, names).stream())
        .sorted(RuleProblem.BY_POSITION)
        .toList();
  }

  /** Returns the values to try for each attribute that the rules read; empty stands for missing. */
  public Map<String, Set<String>> attributeValues() {
    Map<String, Set<String>> byName = new TreeMap<>();
    for (FactCondition condition :
        rules.stream().flatMap(rule -> rule.conditions().stream()).toList()) {
      texts(condition, "NodeAttribute.name")
          .filter(name -> !name.startsWith("#"))
          .forEach(name ->
              byName.computeIfAbsent(name, first -> new TreeSet<>()).addAll(valuesFor(condition)));
    }
    return byName;
  }

  private static List<String> valuesFor(FactCondition condition) {
    // 0 and 1 are also false and true.
    List<String> values = new ArrayList<>(List.of("", "n/a", "0", "1"));
    texts(condition, ".value").forEach(values::add);
    for (String expression : condition.expressions()) {
      if (Stream.of(DecimalGuard.ACCESSOR, "number", "value").anyMatch(expression::contains)) {
        for (Matcher found = THRESHOLD.matcher(expression); found.find(); ) {
          BigDecimal limit = new BigDecimal(found.group(1));
          Stream.of(limit.subtract(limit.ulp()), limit, limit.add(limit.ulp()))
              .forEach(near -> values.add(near.toPlainString()));
        }
        if (expression.contains("$")) {
          values.add("1000000"); // beyond a threshold that is only known at run time
        }
      }
    }
    return values;
  }

  private static Stream<String> texts(FactCondition condition, String field) {
    return read(condition).filter(each -> each.field.endsWith(field)).map(Literal::text);
  }

  private static Stream<Literal> read(FactCondition condition) {
    List<Literal> literals = new ArrayList<>();
    for (Matcher found = COMPARISON.matcher(String.join(",", condition.expressions()));
        found.find(); ) {
      String field = condition.fact() + "." + found.group(1);
      QUOTED
          .matcher(found.group())
          .results()
          .forEach(text -> literals.add(new Literal(field, text.group(1), condition.offset())));
    }
    return literals.stream();
  }

  private static Stream<Literal> read(FactConclusion fact) {
    List<Literal> literals = new ArrayList<>();
    fact.values()
        .forEach((field, value) -> {
          if (value instanceof StringLiteralExpr text && !text.getValue().isEmpty()) {
            literals.add(new Literal(fact.fact() + "." + field, text.getValue(), fact.offset()));
          }
        });
    return literals.stream();
  }

  /** Compares a condition's name with those that rules conclude, unless one is computed. */
  private Stream<RuleProblem> checkCondition(RuleOutline rule, Literal literal) {
    List<FactConclusion> concluded =
        rules.stream()
            .flatMap(each -> each.conclusions().stream())
            .filter(fact -> fact.fact().equals("ConditionHolds"))
            .toList();
    List<String> known =
        concluded.stream()
            .flatMap(RuleLiterals::read)
            .filter(each -> each.field.endsWith(".name"))
            .map(Literal::text)
            .toList();
    return known.size() < concluded.size() || known.contains(literal.text)
        ? Stream.empty()
        : check(rule, literal, "a concluded condition", Set.copyOf(known));
  }

  private Stream<RuleProblem> check(RuleOutline rule, Literal literal, ClusterNames names) {
    if (Set.of("TrueSince.name", "BecameTrue.name").contains(literal.field)) {
      return checkCondition(rule, literal);
    } else if (PRIMITIVE_FIELD.matcher(literal.field).matches()) {
      return check(rule, literal, "a primitive", names.primitives);
    } else if (RESOURCE_FIELD.matcher(literal.field).matches()) {
      return check(rule, literal, "a resource", names.resources);
    } else if (NODE_FIELD.matcher(literal.field).matches()) {
      return check(rule, literal, "the id of a node", names.nodeIds);
    }
    return literal.field.equals("Node.name")
        ? check(rule, literal, "a node", names.nodeNames)
        : Stream.empty();
  }

  private static Stream<RuleProblem> check(
      RuleOutline rule, Literal literal, String kind, Set<String> known) {
    int offset = rule.locator().findText('"' + literal.text + '"', literal.offset);
    String expected = "%s of the cluster as `%s`".formatted(kind, literal.field);
    return known.contains(InstanceName.primitiveOf(literal.text))
        ? Stream.empty()
        : Stream.of(
            rule.problemAt(
                offset, literal.text, expected, SpellingSuggestion.hint(literal.text, known)));
  }
}
