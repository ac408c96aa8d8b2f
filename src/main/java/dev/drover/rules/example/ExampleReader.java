package dev.drover.rules.example;

import dev.drover.format.InputException;
import dev.drover.format.InputException.InputProblem;
import dev.drover.format.Prose;
import dev.drover.format.SpellingSuggestion;
import dev.drover.format.yaml.ProblemCollector;
import dev.drover.format.yaml.YamlNode;
import dev.drover.format.yaml.YamlNode.Entry;
import dev.drover.format.yaml.YamlNode.Mapping;
import dev.drover.format.yaml.YamlNodes;
import dev.drover.format.yaml.YamlTreeReader;
import dev.drover.rules.RuleEngine;
import dev.drover.rules.example.FactReader.WrittenFact;
import dev.drover.rules.example.RuleExample.Case;
import dev.drover.rules.source.RuleCatalogue;
import dev.drover.rules.source.RuleCatalogue.RuleDescription;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Reads a file of rule examples. {@code docs/policy-tests.md} describes its format. */
public final class ExampleReader {
  private static final List<String> DIFFERENCES = List.of("with", "without", "changed");

  private final RuleCatalogue catalogue;
  private final ExampleProblems problems;
  private final FactReader facts;

  private ExampleReader(Path file, RuleEngine rules) {
    catalogue = rules.catalogue();
    problems = new ExampleProblems(file.toString());
    facts = new FactReader(new FactTypes(rules), problems);
  }

  /**
   * Reads the examples of a file.
   *
   * @param rules the rules that the examples name, which may declare facts of their own
   * @throws InputException with the first mistake of each example
   */
  public static List<RuleExample> read(Path file, RuleEngine rules) throws InputException {
    ProblemCollector syntax = new ProblemCollector(file.toString());
    YamlNode root = YamlTreeReader.parse(YamlTreeReader.load(file), syntax);
    syntax.throwIfAny();
    return new ExampleReader(file, rules).readExamples(root);
  }

  private List<RuleExample> readExamples(YamlNode root) throws InputException {
    if (!(root instanceof Mapping map) || map.entries().isEmpty()) {
      throw problems.invalid(root, "the name of a rule, with `fires` and `silent` below it");
    }
    List<RuleExample> examples = new ArrayList<>();
    List<InputProblem> mistakes = new ArrayList<>();
    for (Map.Entry<String, Entry> entry : map.entries().entrySet()) {
      try {
        examples.add(readExample(entry.getKey(), entry.getValue()));
      } catch (InputException invalid) {
        mistakes.addAll(invalid.problems());
      }
    }
    if (!mistakes.isEmpty()) {
      throw new InputException(mistakes);
    }
    return examples;
  }

  private RuleExample readExample(String name, Entry entry) throws InputException {
    RuleDescription rule = findRule(name, entry);
    Map<String, YamlNode> parts = readParts(entry.value(), List.of("fires", "silent"));
    YamlNode firesNode = require(parts, "fires", entry.value());
    Map<String, YamlNode> fires = readParts(firesNode, List.of("given", "concludes"));
    List<WrittenFact> given = parseFacts(require(fires, "given", firesNode));
    YamlNode concludesNode = require(fires, "concludes", firesNode);
    List<Object> concludes = facts.create(parseFacts(concludesNode));
    if (concludes.isEmpty()) {
      throw problems.invalid(
          concludesNode.position(),
          new Prose("no conclusion"),
          "at least one fact",
          "list the cases without a conclusion under `silent`");
    }
    Case firing =
        new Case(
            "with the given facts", firesNode.position().line(), facts.create(given), concludes);
    List<Case> silent = new ArrayList<>();
    for (YamlNode each : YamlNodes.items(parts.get("silent"))) {
      silent.add(readSilentCase(each, given));
    }
    return new RuleExample(rule, problems.file(), entry.keyPosition().line(), firing, silent);
  }

  private RuleDescription findRule(String name, Entry entry) throws InputException {
    RuleDescription rule = catalogue.find(name).orElse(null);
    if (rule == null) {
      List<String> names = catalogue.rules().stream().map(RuleDescription::name).toList();
      throw problems.invalid(
          entry.keyPosition(),
          name,
          "the name of a rule",
          SpellingSuggestion.closest(name, names)
              .map(SpellingSuggestion::didYouMean)
              .orElse("copy the name from the rule, and name its policy with `--rules`"));
    }
    return rule;
  }

  /** Reads a case that differs in one respect, to show that the rule depends on it. */
  private Case readSilentCase(YamlNode node, List<WrittenFact> given) throws InputException {
    Map<String, YamlNode> parts = readParts(node, DIFFERENCES);
    if (parts.size() != 1) {
      throw problems.invalid(node, "one difference: `with`, `without` or `changed`");
    }
    Map.Entry<String, YamlNode> difference = parts.entrySet().iterator().next();
    YamlNode fact = difference.getValue();
    List<WrittenFact> remaining = new ArrayList<>(given);
    FactReader reader = facts;
    switch (difference.getKey()) {
      case "with" -> remaining.addAll(parseFacts(fact));
      case "without" -> remaining.remove(findGiven(facts.parseSelection(fact), given));
      default -> {
        WrittenFact change = facts.parse(fact);
        reader = facts.changing(findGiven(change, given), change);
      }
    }
    return new Case(
        difference.getKey() + " " + YamlNodes.toLine(fact),
        node.position().line(),
        reader.create(remaining),
        List.of());
  }

  /** Finds a given fact by its type. If several have that type, their first fields decide. */
  private WrittenFact findGiven(WrittenFact selection, List<WrittenFact> given)
      throws InputException {
    List<WrittenFact> found =
        given.stream().filter(fact -> fact.type() == selection.type()).toList();
    for (String field : FactFields.namesOf(selection.type())) {
      List<WrittenFact> equal =
          found.stream().filter(fact -> haveSameValue(fact, selection, field)).toList();
      found = equal.isEmpty() ? found : equal;
    }
    if (found.size() != 1) {
      throw problems.invalid(
          selection.node().position(),
          selection.type().getSimpleName(),
          "one of the given facts",
          found.isEmpty() ? null : "add a field that tells these facts apart");
    }
    return found.get(0);
  }

  private static boolean haveSameValue(WrittenFact one, WrittenFact other, String field) {
    YamlNode value = one.fields().get(field);
    YamlNode otherValue = other.fields().get(field);
    return value != null
        && otherValue != null
        && YamlNodes.toLine(value).equals(YamlNodes.toLine(otherValue));
  }

  private List<WrittenFact> parseFacts(YamlNode node) throws InputException {
    List<WrittenFact> parsed = new ArrayList<>();
    for (YamlNode item : YamlNodes.items(node)) {
      parsed.add(facts.parse(item));
    }
    return parsed;
  }

  private Map<String, YamlNode> readParts(YamlNode node, List<String> keys) throws InputException {
    String expected = "one of the keys " + String.join(", ", keys);
    if (!(node instanceof Mapping map)) {
      throw problems.invalid(node, expected);
    }
    Map<String, YamlNode> parts = new LinkedHashMap<>();
    for (Map.Entry<String, Entry> entry : map.entries().entrySet()) {
      if (!keys.contains(entry.getKey())) {
        throw problems.unknown(entry.getValue().keyPosition(), entry.getKey(), expected, keys);
      }
      parts.put(entry.getKey(), entry.getValue().value());
    }
    return parts;
  }

  private YamlNode require(Map<String, YamlNode> parts, String key, YamlNode parent)
      throws InputException {
    YamlNode part = parts.get(key);
    if (part == null) {
      throw problems.invalid(parent, "the key `" + key + "`");
    }
    return part;
  }
}
