package dev.drover.rules.compiler;

import com.github.javaparser.ParseProblemException;
import com.github.javaparser.StaticJavaParser;
import com.github.javaparser.ast.Node;
import com.github.javaparser.ast.expr.FieldAccessExpr;
import com.github.javaparser.ast.expr.MethodCallExpr;
import com.github.javaparser.ast.expr.NameExpr;
import com.github.javaparser.ast.expr.SimpleName;
import dev.drover.rules.source.RuleFolder.RuleFile;
import dev.drover.rules.source.RuleSourceText;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.drools.drl.ast.descr.PackageDescr;
import org.drools.drl.ast.descr.RuleDescr;
import org.drools.drl.parser.DrlParser;
import org.drools.drl.parser.DroolsParserException;
import org.drools.mvel.parser.ast.expr.HalfPointFreeExpr;
import org.drools.mvel.parser.ast.expr.PointFreeExpr;
import org.jspecify.annotations.Nullable;
import org.kie.internal.builder.conf.LanguageLevelOption;

/** Finds where a rule file names a field or method, and the type to which that belongs. */
public final class MemberReferences {
  /** One name in a file, which the type need not have. */
  public record MemberReference(int offset, Class<?> owner, String name) {}

  private final RuleFile file;
  private final String code;
  private final List<MemberReference> references = new ArrayList<>();

  private MemberReferences(RuleFile file) {
    this.file = file;
    this.code = new RuleSourceText(file.text()).code();
  }

  /** Returns the references whose type is certain; none if the file cannot be parsed. */
  public static List<MemberReference> find(RuleFile file, FactVocabulary vocabulary) {
    MemberReferences search = new MemberReferences(DeclaredFacts.removeFrom(file));
    PackageDescr parsed = parse(search.file);
    if (parsed != null) {
      parsed.getRules().forEach(rule -> search.visit(rule, vocabulary));
    }
    return List.copyOf(search.references);
  }

  private void visit(RuleDescr rule, FactVocabulary vocabulary) {
    ExpressionTypes types =
        RuleConditionWalker.visit(
            rule,
            vocabulary,
            (condition, text, start, variables, fact) ->
                new ExpressionSearch(variables, fact, text, start).visit(condition));
    String conclusion = String.valueOf(rule.getConsequence());
    try {
      new ExpressionSearch(types, null, conclusion, rule.getStartCharacter())
          .visit(StaticJavaParser.parseBlock("{" + conclusion + "}"));
    } catch (ParseProblemException reportedLater) {
      // the compiler reports the mistake
    }
  }

  /** Parses a file; null if it is invalid, which the compiler reports. */
  private static @Nullable PackageDescr parse(RuleFile file) {
    try {
      return new DrlParser(LanguageLevelOption.DRL6).parse(false, file.text());
    } catch (DroolsParserException reportedLater) {
      return null;
    }
  }

  /** Finds the first offset of a name outside of comments and quoted text; −1 if there is none. */
  private int findName(String name, int from, int to) {
    Matcher word =
        Pattern.compile("(?<![\\w$])" + Pattern.quote(name) + "(?![\\w$])").matcher(code);
    return from >= 0 && word.find(from) && word.end() <= to ? word.start() : -1;
  }

  /**
   * Finds the members in one expression. The parser does not keep the positions of names in
   * conditions. Each name is therefore searched in the text, behind the previous one.
   */
  private final class ExpressionSearch {
    private final ExpressionTypes types;
    private final @Nullable Class<?> fact;
    private final int start;
    private final int end;
    private int position;

    ExpressionSearch(ExpressionTypes types, @Nullable Class<?> fact, String text, int from) {
      this.types = types;
      this.fact = fact;
      this.start = file.text().indexOf(text, from);
      this.end = start + text.length();
      this.position = start;
    }

    void visit(Node node) {
      for (Node child : node.getChildNodes()) {
        if (child instanceof SimpleName name) {
          String identifier = name.getIdentifier();
          int next = findName(identifier, position, end);
          int offset = next >= 0 ? next : findName(identifier, start, end);
          if (offset >= 0) {
            position = offset + identifier.length();
            Class<?> owner = ownerClass(node);
            if (owner != null) {
              references.add(new MemberReference(offset, owner, identifier));
            }
          }
        } else {
          visit(child);
        }
      }
      // the parts of these nodes are not among their children
      if (node instanceof PointFreeExpr keyword) {
        visit(keyword.getLeft());
        keyword.getRight().forEach(this::visit);
      } else if (node instanceof HalfPointFreeExpr keyword) {
        keyword.getRight().forEach(this::visit);
      }
    }

    /**
     * Finds the class to which the member in a node belongs; null if it is not a member or unknown.
     */
    private @Nullable Class<?> ownerClass(Node node) {
      if (node instanceof NameExpr field) {
        return types.isBound(field.getNameAsString()) ? null : fact;
      }
      if (node instanceof FieldAccessExpr access) {
        return types.ownerClass(access.getScope(), fact);
      }
      if (node instanceof MethodCallExpr call) {
        return types.receiverOf(call, fact);
      }
      return null;
    }
  }
}
