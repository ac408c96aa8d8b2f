package dev.drover.rules.compiler;

import com.github.javaparser.ParseProblemException;
import com.github.javaparser.StaticJavaParser;
import com.github.javaparser.ast.Node;
import com.github.javaparser.ast.expr.FieldAccessExpr;
import com.github.javaparser.ast.expr.MethodCallExpr;
import com.github.javaparser.ast.expr.NameExpr;
import com.github.javaparser.ast.expr.SimpleName;
import dev.drover.rules.compiler.FormerNameReplacer.FormerNameUse;
import dev.drover.rules.source.RuleFolder.RuleFile;
import dev.drover.rules.source.RuleNotice;
import dev.drover.rules.source.RuleSourceText;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.drools.drl.ast.descr.PackageDescr;
import org.drools.drl.ast.descr.RuleDescr;
import org.drools.drl.parser.DrlParser;
import org.drools.drl.parser.DroolsParserException;
import org.drools.mvel.parser.ast.expr.HalfPointFreeExpr;
import org.drools.mvel.parser.ast.expr.PointFreeExpr;
import org.jspecify.annotations.Nullable;
import org.kie.internal.builder.conf.LanguageLevelOption;

/**
 * Replaces the former names of facts in a rule file by the current ones, so that it still compiles.
 * Types and constants are found by their names, members by the type of their owner. Line numbers do
 * not change.
 */
final class FormerNameReplacer {
  /**
   * Describes the use of a fact's former name in a rule file.
   *
   * @param file the rule file
   * @param line the first line with the name, from 1
   * @param former the name in the file
   * @param current the name in this release
   */
  record FormerNameUse(String file, int line, String former, String current) {
    /** Whether both describe the same name in the same file. */
    public boolean isSameRenaming(FormerNameUse other) {
      return file.equals(other.file)
          && former.equals(other.former)
          && current.equals(other.current);
    }

    RuleNotice toNotice() {
      return new RuleNotice(
          file,
          line,
          "`%s` is now called `%s`; the old name still works".formatted(former, current));
    }

    @Override
    public String toString() {
      return toNotice().toString();
    }
  }

  private static final Pattern WORD = Pattern.compile("[A-Za-z_]\\w*");
  private static final Pattern QUALIFIED_NAME =
      Pattern.compile(
          "(?<![\\w$.])((?:dev\\s*\\.\\s*drover\\s*\\.\\s*model\\s*\\.\\s*(?:fact\\s*\\.\\s*)?)?)([A-Z]\\w*(?:\\s*\\.\\s*[A-Z]\\w*)*)");

  private final FactVocabulary vocabulary;
  private final FormerFactNames names;

  FormerNameReplacer(FactVocabulary vocabulary) {
    this.vocabulary = vocabulary;
    this.names = vocabulary.formerNames();
  }

  /** Replaces one former name in a file. */
  private record Replacement(String former, String current) {}

  /**
   * Returns the file with current names; the same object if it has no former ones.
   *
   * @param formerNameUses receives each former name that was replaced, once for each file
   */
  RuleFile translate(RuleFile file, List<FormerNameUse> formerNameUses) {
    RuleSourceText source = new RuleSourceText(file.text());
    if (WORD.matcher(source.code()).results().noneMatch(word -> names.contains(word.group()))) {
      return file;
    }
    RuleFile typed = translateTypes(file, formerNameUses);
    Edits members = new Edits(typed, formerNameUses);
    replaceMembers(typed, members);
    return members.apply();
  }

  /** Returns the file with the current names of types and constants. */
  RuleFile translateTypes(RuleFile file, List<FormerNameUse> formerNameUses) {
    Edits types = new Edits(file, formerNameUses);
    replaceTypes(types.source.code(), types);
    return types.apply();
  }

  private void replaceTypes(String code, Edits edits) {
    Map<String, Class<?>> imported = new HashMap<>();
    Matcher name = QUALIFIED_NAME.matcher(code);
    while (name.find()) {
      Matcher part = WORD.matcher(name.group(2));
      Class<?> type = null;
      while (part.find()) {
        String former = part.group();
        Class<?> owner = type;
        type = owner != null ? findNestedClass(owner, former) : imported.get(former);
        String current;
        if (type != null) {
          current = type.getSimpleName();
        } else if (owner != null) {
          current = FormerFactNames.currentMember(owner, former).orElse(former);
        } else {
          current = names.currentType(former).orElse(former);
          type = vocabulary.find(current).orElse(null);
        }
        if (!current.equals(former)) {
          edits.add(name.start(2) + part.start(), former, current);
        }
        if (type == null) {
          break;
        }
        if (!name.group(1).isEmpty()) {
          imported.put(former, type);
        }
      }
    }
  }

  private static @Nullable Class<?> findNestedClass(Class<?> owner, String former) {
    String name = FormerFactNames.currentMember(owner, former).orElse(former);
    return Stream.of(owner.getClasses())
        .filter(type -> type.getSimpleName().equals(name))
        .findFirst()
        .orElse(null);
  }

  private void replaceMembers(RuleFile file, Edits edits) {
    PackageDescr parsed = parse(file);
    if (parsed == null) {
      return;
    }
    for (RuleDescr rule : parsed.getRules()) {
      ExpressionTypes types =
          RuleConditionWalker.visit(
              rule,
              vocabulary,
              (condition, text, start, variables, fact) ->
                  new MemberTranslator(edits, variables, fact, text, start).visit(condition));
      String conclusion = String.valueOf(rule.getConsequence());
      try {
        new MemberTranslator(edits, types, null, conclusion, rule.getStartCharacter())
            .visit(StaticJavaParser.parseBlock("{" + conclusion + "}"));
      } catch (ParseProblemException reportedLater) {
        // the compiler reports the mistake
      }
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

  /**
   * Replaces former names of members in one expression. The parser does not keep the positions of
   * names in conditions. Each name is therefore searched in the text, behind the previous one.
   */
  private static final class MemberTranslator {
    private final Edits edits;
    private final ExpressionTypes types;
    private final @Nullable Class<?> fact;
    private final int start;
    private final int end;
    private int position;

    MemberTranslator(
        Edits edits, ExpressionTypes types, @Nullable Class<?> fact, String text, int from) {
      this.edits = edits;
      this.types = types;
      this.fact = fact;
      this.start = edits.file.text().indexOf(text, from);
      this.end = start + text.length();
      this.position = start;
    }

    void visit(Node node) {
      for (Node child : node.getChildNodes()) {
        if (child instanceof SimpleName name) {
          String former = name.getIdentifier();
          int next = edits.findName(former, position, end);
          int offset = next >= 0 ? next : edits.findName(former, start, end);
          if (offset >= 0) {
            position = offset + former.length();
            Class<?> owner = ownerClass(node);
            if (owner != null) {
              FormerFactNames.currentMember(owner, former)
                  .ifPresent(now -> edits.add(offset, former, now));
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

  /** Collects the replacements in one file, sorted by their offset. */
  private static final class Edits {
    private final RuleFile file;
    private final RuleSourceText source;
    private final List<FormerNameUse> formerNameUses;
    private final Map<Integer, Replacement> replacements = new TreeMap<>();

    Edits(RuleFile file, List<FormerNameUse> formerNameUses) {
      this.file = file;
      this.source = new RuleSourceText(file.text());
      this.formerNameUses = formerNameUses;
    }

    void add(int offset, String former, String current) {
      replacements.put(offset, new Replacement(former, current));
    }

    /**
     * Finds the first offset of a name outside of comments and quoted text; −1 if there is none.
     */
    int findName(String name, int from, int to) {
      Matcher word =
          Pattern.compile("(?<![\\w$])" + Pattern.quote(name) + "(?![\\w$])")
              .matcher(source.code());
      return from >= 0 && word.find(from) && word.end() <= to ? word.start() : -1;
    }

    RuleFile apply() {
      StringBuilder text = new StringBuilder();
      int end = 0;
      for (Map.Entry<Integer, Replacement> each : replacements.entrySet()) {
        int offset = each.getKey();
        Replacement replacement = each.getValue();
        text.append(file.text(), end, offset).append(replacement.current());
        end = offset + replacement.former().length();
        FormerNameUse use =
            new FormerNameUse(
                file.displayPath(),
                source.line(offset),
                replacement.former(),
                replacement.current());
        if (formerNameUses.stream().noneMatch(use::isSameRenaming)) {
          formerNameUses.add(use);
        }
      }
      text.append(file.text(), end, file.text().length());
      return replacements.isEmpty() ? file : file.withText(text);
    }
  }
}
