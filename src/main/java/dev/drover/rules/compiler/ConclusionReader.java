package dev.drover.rules.compiler;

import com.github.javaparser.ParseProblemException;
import com.github.javaparser.Position;
import com.github.javaparser.StaticJavaParser;
import com.github.javaparser.ast.Node;
import com.github.javaparser.ast.expr.BooleanLiteralExpr;
import com.github.javaparser.ast.expr.ConditionalExpr;
import com.github.javaparser.ast.expr.EnclosedExpr;
import com.github.javaparser.ast.expr.Expression;
import com.github.javaparser.ast.expr.MethodCallExpr;
import com.github.javaparser.ast.expr.ObjectCreationExpr;
import com.github.javaparser.ast.stmt.BlockStmt;
import dev.drover.rules.compiler.ExpressionTypes.ValueKind;
import dev.drover.rules.compiler.RuleOutline.FactConclusion;
import dev.drover.rules.source.RuleSourceText;
import java.lang.reflect.Array;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.drools.drl.ast.descr.RuleDescr;
import org.jspecify.annotations.Nullable;

/**
 * Reads which facts a rule concludes. The rule creates them, as in {@code new Ban(…)} and {@code
 * Standby.of(…)}, or derives them from other facts, as in {@code $c.withPull(…)}.
 */
record ConclusionReader(ExpressionTypes types, RuleSourceText block, int blockOffset) {
  private static final String BLOCK_START = "{";

  /**
   * Reads the conclusions of a rule.
   *
   * @param types knows the variables that the conditions of the rule bind
   */
  static List<FactConclusion> read(RuleDescr rule, ExpressionTypes types, ProblemLocator locator) {
    String text = String.valueOf(rule.getConsequence());
    String block = BLOCK_START + text + "}";
    BlockStmt statements;
    try {
      statements = StaticJavaParser.parseBlock(block);
    } catch (ParseProblemException reportedByCompiler) {
      return List.of();
    }
    int blockOffset =
        locator.findText(text, Math.max(0, rule.getStartCharacter())) - BLOCK_START.length();
    ConclusionReader reader = new ConclusionReader(types, new RuleSourceText(block), blockOffset);
    return statements.findAll(MethodCallExpr.class).stream()
        .filter(call -> call.getNameAsString().equals("insertLogical"))
        .flatMap(call -> call.getArguments().stream())
        .flatMap(ConclusionReader::alternatives)
        .flatMap(fact -> reader.readConclusion(fact).stream())
        .toList();
  }

  /** Returns the facts that an expression may stand for: both cases of a conditional one. */
  private static Stream<Expression> alternatives(Expression expression) {
    if (expression instanceof ConditionalExpr conditional) {
      return Stream.of(conditional.getThenExpr(), conditional.getElseExpr())
          .flatMap(ConclusionReader::alternatives);
    }
    return expression instanceof EnclosedExpr enclosed
        ? alternatives(enclosed.getInner())
        : Stream.of(expression);
  }

  private Optional<FactConclusion> readConclusion(Expression fact) {
    Class<?> type = ValueKind.rawClass(types.typeOf(fact, null));
    if (type == null || !type.isRecord()) {
      return Optional.empty();
    }
    Node start = fact instanceof ObjectCreationExpr created ? created.getType() : fact;
    return Optional.of(
        new FactConclusion(type.getSimpleName(), readValues(fact, type), offsetOf(start)));
  }

  private int offsetOf(Node node) {
    Position start = node.getBegin().orElse(Position.HOME);
    return blockOffset + block.offset(start.line) + start.column - 1;
  }

  /** Returns the values of a fact's fields by the name of the field, without unknown values. */
  private Map<String, Expression> readValues(Expression fact, Class<?> type) {
    List<String> fields =
        Stream.of(type.getRecordComponents()).map(RecordComponent::getName).toList();
    Map<String, Expression> values = new HashMap<>();
    Method method = fact instanceof MethodCallExpr call ? findMethod(call) : null;
    if (fact instanceof ObjectCreationExpr created) {
      // every constructor has its parameters in the order of the fields
      for (int i = 0; i < Math.min(fields.size(), created.getArguments().size()); i++) {
        values.put(fields.get(i), created.getArgument(i));
      }
    } else if (method != null && FactVocabulary.isFactory(method)) {
      values.putAll(readFixedFlags(method));
      values.putAll(readArguments(fact.asMethodCallExpr(), method));
      values.keySet().retainAll(fields);
    } else if (fact instanceof MethodCallExpr call && call.getArguments().isNonEmpty()) {
      values.putAll(readChangedValues(call, method, fields));
    } else {
      fields.forEach(field -> values.put(field, new MethodCallExpr(fact.clone(), field)));
    }
    return values;
  }

  /**
   * Returns the values of a fact that a method derives from another fact. The parameters of such a
   * method are named after the fields that it changes, and it keeps all others.
   */
  private Map<String, Expression> readChangedValues(
      MethodCallExpr call, @Nullable Method method, List<String> fields) {
    if (method == null || !fields.containsAll(readArguments(call, method).keySet())) {
      return Map.of();
    }
    Map<String, Expression> values =
        readValues(call.getScope().orElseThrow(), method.getDeclaringClass());
    values.keySet().retainAll(fields);
    values.putAll(readArguments(call, method));
    return values;
  }

  /** Finds the method of a fact that a call names; null if there is not exactly one. */
  private @Nullable Method findMethod(MethodCallExpr call) {
    Class<?> owner = call.getScope().map(scope -> types.ownerClass(scope, null)).orElse(null);
    if (owner == null || !owner.isRecord()) {
      return null;
    }
    List<Method> methods =
        Stream.of(owner.getDeclaredMethods())
            .filter(method -> method.getName().equals(call.getNameAsString()))
            .filter(method -> method.getParameterCount() == call.getArguments().size())
            .toList();
    return methods.size() == 1 ? methods.get(0) : null;
  }

  /** Returns the arguments of a call by the names of their parameters. */
  private static Map<String, Expression> readArguments(MethodCallExpr call, Method method) {
    Map<String, Expression> arguments = new HashMap<>();
    for (int i = 0; i < method.getParameterCount(); i++) {
      arguments.put(method.getParameters()[i].getName(), call.getArgument(i));
    }
    return arguments;
  }

  /**
   * Returns the boolean fields of the fact that a factory creates from zeros and nulls. They follow
   * from its name, unless it has a parameter for them.
   */
  private static Map<String, Expression> readFixedFlags(Method factory) {
    Object[] zeros =
        Stream.of(factory.getParameterTypes())
            .map(type -> Array.get(Array.newInstance(type, 1), 0))
            .toArray();
    Map<String, Expression> flags = new HashMap<>();
    try {
      Object fact = factory.invoke(null, zeros);
      for (RecordComponent field : factory.getReturnType().getRecordComponents()) {
        if (field.getAccessor().invoke(fact) instanceof Boolean flag) {
          flags.put(field.getName(), new BooleanLiteralExpr(flag));
        }
      }
    } catch (ReflectiveOperationException needsRealArguments) {
      return Map.of();
    }
    return flags;
  }
}
