package dev.drover.rules.compiler;

import com.github.javaparser.ParseProblemException;
import com.github.javaparser.StaticJavaParser;
import com.github.javaparser.ast.Node;
import com.github.javaparser.ast.body.VariableDeclarator;
import com.github.javaparser.ast.expr.Expression;
import com.github.javaparser.ast.stmt.BlockStmt;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.drools.drl.ast.descr.AccumulateDescr;
import org.drools.drl.ast.descr.RuleDescr;
import org.drools.mvel.parser.ast.expr.HalfBinaryExpr;
import org.drools.mvel.parser.ast.expr.HalfPointFreeExpr;
import org.drools.mvel.parser.ast.expr.PointFreeExpr;
import org.jspecify.annotations.Nullable;

/**
 * A piece of code in a rule: one condition, an argument of an {@code accumulate}, or the
 * conclusions.
 *
 * @param start an offset in the file at or before its beginning
 * @param fact the class of the fact in the condition; null if there is none, or it is unknown
 */
record RuleExpression(Node root, int start, ExpressionTypes types, @Nullable Class<?> fact) {
  /** Visits all code of a rule in its order, and returns the types of its variables. */
  static ExpressionTypes visitAll(
      RuleDescr rule,
      FactVocabulary vocabulary,
      ProblemLocator locator,
      Consumer<RuleExpression> visitor) {
    ExpressionTypes types =
        RuleConditionWalker.visit(
            rule,
            vocabulary,
            (condition, text, start, known, fact) ->
                visitor.accept(new RuleExpression(condition, start, known, fact)));
    int start = Math.max(0, rule.getStartCharacter());
    for (AccumulateDescr.AccumulateFunctionCallDescr call : functionsOf(rule)) {
      for (Expression argument : argumentsOf(call)) {
        visitor.accept(new RuleExpression(argument, start, types, null));
      }
    }
    String conclusions = String.valueOf(rule.getConsequence());
    BlockStmt block = parseBlock(conclusions);
    for (VariableDeclarator local : block.findAll(VariableDeclarator.class)) {
      types.bind(local.getNameAsString(), types.factClass(local.getTypeAsString()));
    }
    visitor.accept(new RuleExpression(block, locator.findText(conclusions, start), types, null));
    return types;
  }

  /** Returns the functions of each {@code accumulate} in a rule. */
  static List<AccumulateDescr.AccumulateFunctionCallDescr> functionsOf(RuleDescr rule) {
    return AccumulateCheck.findAll(rule.getLhs(), AccumulateDescr.class).stream()
        .flatMap(accumulate -> accumulate.getFunctions().stream())
        .toList();
  }

  static List<Expression> argumentsOf(AccumulateDescr.AccumulateFunctionCallDescr call) {
    List<Expression> arguments = new ArrayList<>();
    for (String text : call.getParams()) {
      var parsed = RuleConditionWalker.parse(text);
      if (parsed != null) {
        arguments.add(parsed.getExpr());
      }
    }
    return arguments;
  }

  private static BlockStmt parseBlock(String statements) {
    try {
      return StaticJavaParser.parseBlock("{" + statements + "\n}");
    } catch (ParseProblemException reportedByCompiler) {
      return new BlockStmt();
    }
  }

  /** Returns all parts of a class, at any depth. */
  <T extends Node> List<T> findAll(Class<T> type) {
    return findAll(root, type);
  }

  static <T extends Node> List<T> findAll(Node root, Class<T> type) {
    List<Node> nodes = new ArrayList<>();
    collect(root, nodes);
    return nodes.stream().filter(type::isInstance).map(type::cast).toList();
  }

  /** Visits each comparison at any depth. It may visit one several times. */
  void visitComparisons(ComparisonWalker.Visitor visitor) {
    findAll(Expression.class).forEach(each -> ComparisonWalker.visit(each, visitor));
  }

  @Nullable Type typeOf(Expression part) {
    return types.typeOf(part, fact);
  }

  /** Adds a node and its parts. Those of Drools' own operators are not among their children. */
  private static void collect(Node node, List<Node> nodes) {
    nodes.add(node);
    if (node instanceof PointFreeExpr keyword) {
      collect(keyword.getLeft(), nodes);
      keyword.getRight().forEach(right -> collect(right, nodes));
    } else if (node instanceof HalfPointFreeExpr half) {
      half.getRight().forEach(right -> collect(right, nodes));
    } else if (node instanceof HalfBinaryExpr half) {
      collect(half.getRight(), nodes);
    } else {
      node.getChildNodes().forEach(child -> collect(child, nodes));
    }
  }
}
