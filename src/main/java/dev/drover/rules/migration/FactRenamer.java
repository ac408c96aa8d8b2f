package dev.drover.rules.migration;

import dev.drover.rules.compiler.FactVocabulary;
import dev.drover.rules.compiler.MemberReferences;
import dev.drover.rules.compiler.MemberReferences.MemberReference;
import dev.drover.rules.compiler.ShadowedFacts;
import dev.drover.rules.source.RuleFolder;
import dev.drover.rules.source.RuleFolder.RuleFile;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Replaces the former names of facts in rule files by the current ones. Types and constants are
 * found by their names, members by the type of their owner. Line numbers do not change.
 */
final class FactRenamer {
  private static final Pattern WORD = Pattern.compile("[A-Za-z_]\\w*");
  private static final Pattern QUALIFIED_NAME =
      Pattern.compile(
          "(?<![\\w$.])((?:dev\\s*\\.\\s*drover\\s*\\.\\s*model\\s*\\.\\s*(?:fact\\s*\\.\\s*)?)?)([A-Z]\\w*(?:\\s*\\.\\s*[A-Z]\\w*)*)");

  /** Finds the words that can be members. That excludes variables, and the end of a rule. */
  private static final Pattern POSSIBLE_MEMBER =
      Pattern.compile("(?m)(?<![\\w$])(?!^end\\s*$)[A-Za-z_]\\w*");

  private final FactVocabulary vocabulary =
      FactVocabulary.ofModel().withTypes(RetiredFacts.types());
  private final FormerFactNames names;

  /** The facts that the rules declare, whose names are the user's own. */
  private final Set<String> declared;

  FactRenamer(FormerFactNames names, RuleFolder rules) {
    this.names = names;
    this.declared = ShadowedFacts.findDeclaredNames(rules);
  }

  /** Returns a file with current names. */
  RuleFile rename(RuleFile file) {
    return rename(file, new ArrayList<>());
  }

  /**
   * Returns a file with current names.
   *
   * @param edits receives each name that was replaced
   */
  RuleFile rename(RuleFile file, List<RuleEdit> edits) {
    RuleFile renamed = renameTypes(file, edits);
    // The type of a member is known only after the member before it has its current name.
    RuleFile before;
    do {
      before = renamed;
      renamed = renameMembers(before, edits);
    } while (!renamed.equals(before));
    return renamed;
  }

  private RuleFile renameTypes(RuleFile file, List<RuleEdit> edits) {
    TextEdits types = new TextEdits(file);
    Map<String, Class<?>> imported = new HashMap<>();
    Matcher name = QUALIFIED_NAME.matcher(types.code());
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
          current = names.currentMember(owner, former).orElse(former);
        } else if (declared.contains(former) && name.group(1).isEmpty()) {
          current = former;
        } else {
          current = names.currentType(former).orElse(former);
          type = vocabulary.find(current).orElse(null);
        }
        if (!current.equals(former)) {
          types.add(name.start(2) + part.start(), former, current);
        }
        if (type == null) {
          break;
        }
        if (!name.group(1).isEmpty()) {
          imported.put(former, type);
        }
      }
    }
    return types.apply(edits);
  }

  private @Nullable Class<?> findNestedClass(Class<?> owner, String former) {
    String name = names.currentMember(owner, former).orElse(former);
    return Stream.of(owner.getClasses())
        .filter(type -> type.getSimpleName().equals(name))
        .findFirst()
        .orElse(null);
  }

  private RuleFile renameMembers(RuleFile file, List<RuleEdit> edits) {
    TextEdits members = new TextEdits(file);
    // Most files need not be parsed, which takes long.
    if (POSSIBLE_MEMBER
        .matcher(members.code())
        .results()
        .anyMatch(word -> names.isMember(word.group()))) {
      for (MemberReference member : MemberReferences.find(file, vocabulary)) {
        names
            .currentMember(member.owner(), member.name())
            .ifPresent(current -> members.add(member.offset(), member.name(), current));
      }
    }
    return members.apply(edits);
  }
}
