package dev.drover.rules.compiler;

import static dev.drover.rules.compiler.Construct.calls;
import static dev.drover.rules.compiler.Construct.words;

import java.util.List;

/** Lists the constructs of DRL that Drools would compile, but that rules must not use. */
final class ForbiddenConstructs {
  private static final String CONDITIONS_ONLY = "a rule that depends on its conditions alone";
  private static final String RULES_ONLY = "imports, declarations of facts, and rules only";
  private static final String LOGICAL_INSERTION = "a conclusion with `insertLogical(new …)`";
  private static final String FACTS_AND_VALUES_ONLY = "nothing but facts and their values";
  private static final String USE_STAGE = "delete the line: the directory determines the stage";
  private static final String USE_TIME =
      "match `CurrentTime($now : seconds)`, and conclude `RecheckAt` for the time at which the result changes";
  private static final String USE_DELAY =
      "conclude `ConditionHolds`, and compare `TrueSince` with `CurrentTime` in another rule; `StartNotBefore` delays a start";

  /** No release has accepted these. */
  static final List<Construct> IN_ALL_RULES =
      List.of(
          words(
              "salience",
              CONDITIONS_ONLY,
              "the order of rules never matters; to let one rule win, add `not` with its conclusion to the other"),
          words(
              "no-loop|lock-on-active",
              CONDITIONS_ONLY,
              "delete the line: facts never change, so a rule fires once for each match"),
          words(
              "activation-group",
              CONDITIONS_ONLY,
              "give the rules conditions that exclude each other, for example with `not`"),
          words("agenda-group", "no agenda group", USE_STAGE),
          words("ruleflow-group|auto-focus", CONDITIONS_ONLY, USE_STAGE),
          words(
              "date-effective|date-expires",
              CONDITIONS_ONLY,
              "compare the `seconds` of `CurrentTime` with that date, and conclude `RecheckAt` for it"),
          words(
              "calendars",
              CONDITIONS_ONLY,
              "use a condition such as `CurrentTime(weekday(\"UTC\") <= 5)`"),
          words(
              "enabled\\s+(?:true|false)",
              CONDITIONS_ONLY,
              "delete the line; to turn a built-in rule off, list it under `disable` in `policy.yaml`"),
          calls(
              "timer",
              CONDITIONS_ONLY,
              "use a condition such as `CurrentTime(hour(\"UTC\") >= 22)`, and conclude `RecheckAt` for the time at which its result changes"),
          calls("duration", CONDITIONS_ONLY, USE_DELAY),
          words(
              "declare",
              "a declaration such as `declare Hot`, with a line such as `node : String` for each field, and `end`",
              "put `declare`, each field and `end` on lines of their own"),
          words(
              "global",
              RULES_ONLY,
              "set a cluster option whose name begins with `x-`, and match `ClusterOption(name == \"x-limit\", $limit : value)`"),
          words(
              "function",
              RULES_ONLY,
              "write the expression in the condition, or conclude its result as a fact that you `declare`; `TextOrder` and `ValueParser` compare and convert text"),
          words(
              "query",
              RULES_ONLY,
              "`declare` a fact for its result, and conclude that in a rule with the conditions of the query"),
          words("unit", RULES_ONLY, "delete the line: all rules match the same facts"),
          words("dialect", RULES_ONLY, "delete the line, and write conclusions in Java"),
          words(
              "template",
              RULES_ONLY,
              "write one rule that reads its parameters from options whose names begin with `x-`"),
          words(
              "extends",
              RULES_ONLY,
              "repeat the conditions of the other rule, or let it conclude a fact that this rule matches"),
          calls(
              "eval",
              "a condition on a field",
              "move the expression into the pattern of a fact, as in `Node(id == $other)`"),
          calls(
              "insert",
              LOGICAL_INSERTION,
              "use `insertLogical`, which also removes the fact when its conditions are no longer true"),
          calls(
              "modify|update",
              LOGICAL_INSERTION,
              "facts never change; conclude another fact, or `replace` the rule that concludes this one in `policy.yaml`"),
          calls(
              "delete|retract",
              LOGICAL_INSERTION,
              "a conclusion disappears with its conditions; add a condition to the rule that concludes the fact, or `disable` that rule in `policy.yaml`"),
          calls(
              "for|while|do",
              "one conclusion for each match",
              "replace the loop with a condition on the facts"),
          words(
              "System",
              FACTS_AND_VALUES_ONLY,
              "instead of printing, run `drover why --full` or `drover test --explain`; the time is the fact `CurrentTime`"),
          words(
              "drools|kcontext",
              FACTS_AND_VALUES_ONLY,
              "call only `insertLogical`; Drover runs the stages, and explanations name the rule"),
          words(
              "Random|Math\\.random",
              FACTS_AND_VALUES_ONLY,
              "the same facts must give the same decision; choose by a score or a name"),
          words("Instant\\.now", FACTS_AND_VALUES_ONLY, USE_TIME),
          Construct.of(
              "(?<=\\.)\\s*(?:currentTimeMillis|nanoTime)\\b", FACTS_AND_VALUES_ONLY, USE_TIME),
          words(
              "Runtime|Process|ProcessBuilder|Thread|ThreadLocal|Class|ClassLoader|Module|MVEL",
              FACTS_AND_VALUES_ONLY,
              "let a script set a node attribute, and match `NodeAttribute`"),
          Construct.of(
              "(?<=\\.)\\s*(?:getClass|forName)\\b",
              FACTS_AND_VALUES_ONLY,
              "match the type with a pattern, or with `instanceof`"),
          words(
              "(?:java|javax|jdk|sun|com|org)(?:\\.\\w+)+",
              "a name that is imported",
              "import the class, and use its simple name"));

  /** Earlier releases have accepted these, although such a rule never fires, or fails. */
  static final List<Construct> IN_NEW_RULES =
      List.of(
          Construct.of("(?<![\\w.$-])duration(?=\\s+\\d)", CONDITIONS_ONLY, USE_DELAY),
          words(
              "from\\s+entry-point",
              "a pattern without a source",
              "delete it: all facts have one source; report your own values as node attributes"),
          words(
              "over\\s+window",
              "a pattern without a window",
              "compare the `time` of a fact such as `PastMove` or `BecameTrue` with `CurrentTime`, or limit its `number`"));

  private ForbiddenConstructs() {}
}
