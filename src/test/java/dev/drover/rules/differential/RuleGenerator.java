package dev.drover.rules.differential;

import dev.drover.model.sample.Item;
import dev.drover.rules.differential.ExpressionGenerator.Expression;
import dev.drover.rules.differential.ExpressionGenerator.Level;
import dev.drover.rules.differential.ExpressionGenerator.Type;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Generates the conditions of one rule, with nested loops that find their matches in plain Java.
 */
final class RuleGenerator {
  /** The facts of both classes. A part is represented by the item with the same fields. */
  record Facts(List<Item> items, List<Item> parts) {}

  /** A condition, whose function extends the values of variables to all its matches. */
  record Condition(
      String text, BiFunction<Facts, Map<String, Object>, Stream<Map<String, Object>>> matches) {}

  /** The conditions of a rule, and the variables that its conclusion records. */
  record GeneratedRule(Condition conditions, List<String> variables) {}

  private record Field(String name, Type type, Function<Item, Object> reader) {
    Expression of(String prefix, String variable) {
      return Expression.operand(
          prefix + name, type, values -> reader.apply((Item) values.get(variable)));
    }
  }

  private static final String THIS = "this";
  private static final List<Field> FIELDS =
      List.of(
          new Field("id", Type.INT, Item::id),
          new Field("size", Type.INT, Item::size),
          new Field("time", Type.LONG, Item::time),
          new Field("name", Type.TEXT, Item::name),
          new Field("label", Type.NULLABLE_TEXT, Item::label),
          new Field("ready", Type.BOOLEAN, Item::ready),
          new Field("tags", Type.TEXTS, Item::tags));

  private final Random random;
  private final List<String> unusedNames = new ArrayList<>();

  /** Uses the same few names in varying order, so that equal text has other meanings elsewhere. */
  private RuleGenerator(long seed) {
    random = new Random(seed);
    for (int i = 0; i < 100; i++) {
      unusedNames.add("$v" + i);
    }
    Collections.shuffle(unusedNames.subList(0, 4), random);
  }

  /** Generates rules by name. Pairs begin with the same conditions, whose nodes Drools shares. */
  static Map<String, GeneratedRule> generate(Random seeds, int count) {
    Map<String, GeneratedRule> rules = new LinkedHashMap<>();
    while (rules.size() < count) {
      long shared = seeds.nextLong();
      for (int i = 0; i < 2; i++) {
        rules.put("r" + rules.size(), new RuleGenerator(shared).generate(seeds.nextLong()));
      }
    }
    return rules;
  }

  private GeneratedRule generate(long ownSeed) {
    List<Expression> scope = new ArrayList<>();
    List<Condition> conditions = new ArrayList<>();
    int shared = random.nextInt(3);
    for (int count = shared + 1 + random.nextInt(4) / 3; count > 0; count--) {
      if (conditions.size() == shared) {
        random.setSeed(ownSeed);
      }
      conditions.add(
          switch (random.nextInt(conditions.isEmpty() ? 6 : 14)) {
            case 0, 1, 2 -> pattern(scope, true);
            case 3, 4, 5, 6 -> accumulate(scope);
            case 7, 8 -> or(scope);
            case 9 -> forall(scope);
            default -> quantified(scope, 1);
          });
    }
    return new GeneratedRule(
        and(conditions, "\n  "),
        scope.stream()
            .map(Expression::text)
            .filter(text -> !text.contains("."))
            .distinct()
            .toList());
  }

  private Condition pattern(List<Expression> scope, boolean isBinding) {
    return pattern(
        scope, isBinding && random.nextInt(4) == 0, isBinding ? 1 + random.nextInt(2) : 0);
  }

  /** Generates a pattern, and adds its variables to the scope. */
  private Condition pattern(List<Expression> scope, boolean bindsFact, int bindings) {
    List<Expression> fields = FIELDS.stream().map(field -> field.of("", THIS)).toList();
    String fact = bindsFact ? unusedNames.remove(0) : THIS;
    List<Expression> added = new ArrayList<>();
    if (bindsFact) {
      added.add(pick(FIELDS).of(fact + ".", fact));
      added.add(pick(FIELDS.subList(0, 3)).of(fact + ".", fact));
    }
    List<String> texts = new ArrayList<>();
    List<UnaryOperator<Stream<Map<String, Object>>>> steps = new ArrayList<>();
    int tests = pick(List.of(0, 0, 1, 1, 2));
    while (tests + bindings > 0) {
      List<Expression> operands = concat(fields, concat(scope, scope));
      if (random.nextInt(3) == 0) {
        operands.addAll(added);
      }
      ExpressionGenerator expressions = new ExpressionGenerator(random, operands);
      if (random.nextInt(tests + bindings) < tests) {
        tests--;
        Expression test =
            random.nextInt(4) == 0 && !scope.isEmpty()
                ? join(fields, pick(scope))
                : expressions.predicate(random.nextInt(3));
        texts.add(test.text());
        steps.add(matches -> matches.filter(test::test));
        continue;
      }
      bindings--;
      String name = unusedNames.remove(0);
      int form = random.nextInt(8);
      Expression value = form < 2 ? arithmetic(fields) : pick(fields);
      Expression test =
          (form == 1 || form == 2) && value.type() != Type.TEXTS
              ? expressions.compareWithAny(value)
              : null;
      texts.add(
          name
              + " : "
              + (test != null
                  ? test.text()
                  : value.textAt(random.nextBoolean() ? Level.OPERAND : Level.SUM)));
      steps.add(matches ->
          matches
              .filter(values -> test == null || test.test(values))
              .map(values -> with(values, name, value.evaluate(values))));
      added.addAll(variable(name, value.type()));
    }
    scope.addAll(added);
    boolean isItem = random.nextBoolean();
    return new Condition(
        (bindsFact ? fact + " : " : "")
            + (isItem ? "Item(" : "Part(")
            + String.join(", ", texts)
            + ")",
        (facts, values) -> {
          Stream<Map<String, Object>> matches =
              (isItem ? facts.items() : facts.parts())
                  .stream().map(item -> with(with(values, THIS, item), fact, item));
          for (UnaryOperator<Stream<Map<String, Object>>> step : steps) {
            matches = step.apply(matches);
          }
          return matches;
        });
  }

  /** Generates arithmetic that has the type of its first operand, as Drools requires to bind it. */
  private Expression arithmetic(List<Expression> fields) {
    Expression first = pick(fields.subList(0, 3));
    Expression second =
        new ExpressionGenerator(random, fields).operand(List.of(Type.INT, first.type()));
    return ExpressionGenerator.calculate(first, pick(List.of("+", "-", "*")), second);
  }

  /** Generates {@code field == $variable}, for which Drools has an index. */
  private Expression join(List<Expression> fields, Expression variable) {
    List<Type> types =
        switch (variable.type()) {
          case INT, LONG, DOUBLE -> List.of(Type.INT, Type.LONG);
          case TEXT, NULLABLE_TEXT -> List.of(Type.TEXT, Type.NULLABLE_TEXT);
          default -> List.of(variable.type());
        };
    return ExpressionGenerator.compare(
        new ExpressionGenerator(random, fields).operand(types), "==", variable);
  }

  /** Generates {@code not} or {@code exists}, whose variables are not visible outside. */
  private Condition quantified(List<Expression> scope, int depth) {
    List<Expression> inner = new ArrayList<>(scope);
    Condition condition =
        switch (random.nextInt(depth == 0 ? 1 : 7)) {
          case 3 -> enclose(and(List.of(pattern(inner, true), pattern(inner, false)), " and "));
          case 4 -> enclose(and(List.of(pattern(inner, true), quantified(inner, 0)), " and "));
          case 5 -> or(inner);
          case 6 -> enclose(accumulate(inner));
          default -> pattern(inner, false);
        };
    boolean exists = random.nextBoolean();
    return new Condition(
        (exists ? "exists " : "not ") + condition.text,
        (facts, values) ->
            Stream.of(values)
                .filter(
                    same -> exists == condition.matches.apply(facts, same).findAny().isPresent()));
  }

  private Condition forall(List<Expression> scope) {
    List<Expression> inner = new ArrayList<>(scope);
    Condition each = pattern(inner, true);
    Condition required = pattern(inner, false);
    return new Condition(
        "forall(" + each.text + " " + required.text + ")",
        (facts, values) ->
            Stream.of(values)
                .filter(same ->
                    each.matches
                        .apply(facts, same)
                        .allMatch(
                            one -> required.matches.apply(facts, one).findAny().isPresent())));
  }

  private Condition or(List<Expression> scope) {
    Condition left = pattern(new ArrayList<>(scope), false);
    Condition right =
        random.nextInt(3) == 0 ? quantified(scope, 0) : pattern(new ArrayList<>(scope), false);
    return new Condition(
        "(" + left.text + " or " + right.text + ")",
        (facts, values) ->
            Stream.concat(left.matches.apply(facts, values), right.matches.apply(facts, values)));
  }

  private Condition accumulate(List<Expression> scope) {
    List<Expression> inner = new ArrayList<>(scope);
    List<Condition> sources = new ArrayList<>(List.of(pattern(inner, true)));
    List<Expression> arguments = new ArrayList<>(inner.subList(scope.size(), inner.size()));
    if (random.nextInt(4) == 0) {
      int known = inner.size();
      sources.add(random.nextBoolean() ? pattern(inner, true) : quantified(inner, 0));
      if (random.nextBoolean()) {
        arguments = new ArrayList<>(inner.subList(known, inner.size()));
      }
    }
    Condition source = and(sources, " and ");
    // Drools fails with an error when a null leaves an accumulate.
    arguments.removeIf(each -> each.text().contains(".") || each.type() == Type.NULLABLE_TEXT);
    if (arguments.isEmpty()) {
      return accumulate(scope);
    }
    List<Result> results = new ArrayList<>();
    List<Expression> operands = new ArrayList<>(scope);
    for (int count = random.nextInt(3) == 0 ? 2 : 1; count > 0; count--) {
      Result result = result(pick(arguments), count == 1 && results.isEmpty());
      results.add(result);
      List<Expression> variable = variable(result.name, result.type);
      scope.addAll(variable);
      // Methods of the first result cannot be called.
      operands.addAll(Collections.nCopies(3, variable.get(0)));
      operands.add(variable.get(results.size() - 1));
    }
    ExpressionGenerator expressions = new ExpressionGenerator(random, operands);
    List<Expression> tests =
        Stream.generate(() -> expressions.predicate(random.nextInt(3)))
            .limit(pick(List.of(0, 1, 1, 1, 2)))
            .toList();
    return new Condition(
        "accumulate("
            + source.text
            + results.stream().map(Result::text).collect(Collectors.joining(", ", "; ", ""))
            + (tests.isEmpty() ? "" : "; ")
            + tests.stream().map(Expression::text).collect(Collectors.joining(", "))
            + ")",
        (facts, values) -> {
          List<Map<String, Object>> matches = source.matches.apply(facts, values).toList();
          Map<String, Object> extended = new HashMap<>(values);
          for (Result result : results) {
            Object value =
                result.function.apply(matches.stream().map(result.argument::evaluate).toList());
            if (value == null) {
              return Stream.empty();
            }
            extended.put(result.name, value);
          }
          return Stream.of(extended).filter(all -> tests.stream().allMatch(test -> test.test(all)));
        });
  }

  /** A result of an accumulate. If its function returns null, the accumulate does not match. */
  private record Result(
      String name,
      String functionName,
      Expression argument,
      Type type,
      Function<List<Object>, Object> function) {
    String text() {
      return name + " : " + functionName + "(" + argument.text() + ")";
    }
  }

  /**
   * Generates a result of an accumulate.
   *
   * @param isAlone whether it is the only result; only then may it be undefined without facts
   */
  private Result result(Expression argument, boolean isAlone) {
    String name = unusedNames.remove(0);
    Type type = argument.type();
    boolean isWhole = type == Type.INT || type == Type.LONG;
    int choice = random.nextInt(isAlone ? 5 : 3);
    if (type == Type.TEXT && choice > 0) {
      return new Result(name, "collectSet", argument, Type.TEXTS, HashSet::new);
    }
    if (!isWhole || choice == 0) {
      return new Result(name, "count", argument, Type.LONG, all -> (long) all.size());
    }
    if (choice < 3) {
      return new Result(
          name,
          "sum",
          argument,
          type,
          all ->
              all.stream()
                  .map(Number.class::cast)
                  .reduce(0, (sum, each) -> ExpressionGenerator.calculate(type, sum, "+", each)));
    }
    String order = choice == 3 ? "<" : ">";
    return new Result(
        name,
        choice == 3 ? "min" : "max",
        argument,
        type,
        all ->
            all.stream()
                .reduce((one, other) -> ExpressionGenerator.isTrue(one, order, other) ? one : other)
                .orElse(null));
  }

  /** Returns a variable, and a call of a method on it. */
  private List<Expression> variable(String name, Type type) {
    Expression variable = Expression.operand(name, type, values -> values.get(name));
    Expression call =
        switch (type) {
          case TEXT ->
              Expression.operand(
                  name + ".length()", Type.INT, values -> ((String) values.get(name)).length());
          case TEXTS ->
              Expression.operand(
                  name + ".size()", Type.INT, values -> ((Collection<?>) values.get(name)).size());
          default -> variable;
        };
    return List.of(variable, call);
  }

  private static Condition and(List<Condition> conditions, String separator) {
    return new Condition(
        conditions.stream().map(Condition::text).collect(Collectors.joining(separator)),
        (facts, values) -> {
          Stream<Map<String, Object>> matches = Stream.of(values);
          for (Condition condition : conditions) {
            matches = matches.flatMap(each -> condition.matches.apply(facts, each));
          }
          return matches;
        });
  }

  private static Condition enclose(Condition condition) {
    return new Condition("(" + condition.text + ")", condition.matches);
  }

  private static Map<String, Object> with(Map<String, Object> values, String name, Object value) {
    Map<String, Object> extended = new HashMap<>(values);
    extended.put(name, value);
    return extended;
  }

  private static <T> List<T> concat(List<T> first, List<T> second) {
    List<T> both = new ArrayList<>(first);
    both.addAll(second);
    return both;
  }

  private <T> T pick(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }
}
