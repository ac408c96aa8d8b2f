package dev.drover.rules.compiler;

import dev.drover.rules.source.InvalidRulesException.RuleProblem;
import dev.drover.rules.source.RuleCatalogue;
import dev.drover.rules.source.RuleCatalogue.RuleDescription;
import dev.drover.rules.source.RuleFolder;
import dev.drover.rules.source.RuleFolder.RuleFile;
import dev.drover.rules.source.RuleSourceText;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Type;

/**
 * Checks that compiled rules use only allowed classes and members, before any of them runs. {@link
 * RuleLint} gives better messages for the same mistakes, but only this check is complete.
 */
final class ForbiddenReferenceCheck {
  private static final String EXPECTED =
      "nothing but facts and plain values of `java.lang`, `java.util` and `java.time`";

  /** A rule and a class that it must not use. Only its first reference to the class is reported. */
  private record RuleAndClass(@Nullable String rule, String owner) {}

  private final RuleFolder folder;
  private final RuleCatalogue catalogue;

  private ForbiddenReferenceCheck(RuleFolder folder) {
    this.folder = folder;
    this.catalogue = RuleCatalogue.of(folder);
  }

  /** Checks compiled rules. The result has one problem for each rule and forbidden class. */
  static List<RuleProblem> check(RuleFolder folder, CompiledRules compiled) {
    Map<String, List<BytecodeReference>> forbidden = findForbidden(compiled.classes());
    return forbidden.isEmpty()
        ? List.of()
        : new ForbiddenReferenceCheck(folder).problems(forbidden, compiled);
  }

  /** Returns whether classes, by their binary names, refer only to what rules may use. */
  static boolean allows(Map<String, byte[]> classes) {
    return findForbidden(classes).isEmpty();
  }

  private static Map<String, List<BytecodeReference>> findForbidden(Map<String, byte[]> classes) {
    Map<String, List<BytecodeReference>> forbidden = new LinkedHashMap<>();
    classes.forEach((name, bytes) -> {
      List<BytecodeReference> found =
          BytecodeReference.readAll(bytes).stream().filter(one -> !one.isAllowed()).toList();
      if (!found.isEmpty()) {
        forbidden.put(name, found);
      }
    });
    return forbidden;
  }

  private List<RuleProblem> problems(
      Map<String, List<BytecodeReference>> forbidden, CompiledRules compiled) {
    RulesByGeneratedClass rulesByClass = new RulesByGeneratedClass(compiled);
    Map<RuleAndClass, RuleProblem> problems = new LinkedHashMap<>();
    forbidden.forEach((type, references) -> {
      Set<String> rules = rulesByClass.rulesOf(type);
      for (BytecodeReference reference : references) {
        if (rules.isEmpty()) {
          problems.putIfAbsent(
              new RuleAndClass(null, reference.owner()),
              RuleProblem.of(folder.path().toString(), reference.toString(), EXPECTED, null));
        }
        rules.forEach(rule ->
            problems.putIfAbsent(
                new RuleAndClass(rule, reference.owner()), problem(rule, reference)));
      }
    });
    return withoutRepetition(problems.values());
  }

  /** Leaves out problems without a rule if there are others, because they repeat these. */
  private static List<RuleProblem> withoutRepetition(Collection<RuleProblem> problems) {
    boolean anyRule = problems.stream().anyMatch(one -> one.rule() != null);
    return problems.stream()
        .filter(one -> one.rule() != null || !anyRule)
        .sorted(RuleProblem.BY_POSITION)
        .toList();
  }

  private RuleProblem problem(String name, BytecodeReference reference) {
    RuleDescription rule = catalogue.find(name).orElse(null);
    RuleFile file = rule == null ? null : folder.findFile(rule.file()).orElse(null);
    if (rule == null || file == null) {
      return new RuleProblem(
          folder.path().toString(), 0, 0, name, reference.toString(), EXPECTED, null);
    }
    RuleSourceText source = new RuleSourceText(file.text());
    int start = source.offset(rule.line());
    int offset = findOffset(reference, source, start);
    String found = reference.toString();
    return offset < 0
        ? new RuleProblem(file.displayPath(), rule.line(), 0, name, found, EXPECTED, null)
        : new ProblemLocator(file).create(offset, name, found, EXPECTED, null);
  }

  /** Finds the offset of the class, or else of the member, in the rule; −1 if neither is there. */
  private static int findOffset(BytecodeReference reference, RuleSourceText source, int start) {
    List<String> words = new ArrayList<>(List.of(reference.simpleOwner()));
    if (reference.member() != null) {
      words.add(reference.member());
    }
    for (String word : words) {
      Matcher match =
          Pattern.compile("(?<![\\w$])" + Pattern.quote(word) + "(?![\\w$])")
              .matcher(source.code());
      if (match.find(start) && match.start() < source.endOfRule(start)) {
        return match.start();
      }
    }
    return -1;
  }

  /**
   * Represents a class or member to which a compiled class refers.
   *
   * @param owner the binary name of the class, with dots
   * @param member the method, constructor ({@code <init>}) or field; null for the class itself
   */
  private record BytecodeReference(String owner, @Nullable String member) {
    private static final int CLASS = 7;
    private static final int FIELD = 9;
    private static final int METHOD = 10;
    private static final int INTERFACE_METHOD = 11;
    private static final int NAME_AND_TYPE = 12;
    private static final int METHOD_TYPE = 16;

    /**
     * Returns all references of a class, members first. It reads the constant pool, which contains
     * every class and member that the code can use.
     */
    static Set<BytecodeReference> readAll(byte[] type) {
      Set<BytecodeReference> members = new LinkedHashSet<>();
      Set<BytecodeReference> classes = new LinkedHashSet<>();
      ClassReader reader = new ClassReader(type);
      char[] buffer = new char[reader.getMaxStringLength()];
      for (int i = 1; i < reader.getItemCount(); i++) {
        int offset = reader.getItem(i);
        int tag = offset == 0 ? 0 : reader.readByte(offset - 1);
        switch (tag) {
          case CLASS -> addClass(Type.getObjectType(reader.readUTF8(offset, buffer)), classes::add);
          case FIELD, METHOD, INTERFACE_METHOD -> {
            String owner = reader.readClass(offset, buffer);
            int nameAndType = reader.getItem(reader.readUnsignedShort(offset + 2));
            addClass(
                Type.getObjectType(owner),
                ownerClass ->
                    members.add(
                        new BytecodeReference(
                            ownerClass.owner, reader.readUTF8(nameAndType, buffer))));
          }
          case NAME_AND_TYPE -> addDescriptorClasses(reader.readUTF8(offset + 2, buffer), classes);
          case METHOD_TYPE -> addDescriptorClasses(reader.readUTF8(offset, buffer), classes);
          default -> {
            // numbers and text refer to nothing, and dynamic calls have entries of their own
          }
        }
      }
      members.addAll(classes);
      return members;
    }

    boolean isAllowed() {
      return member == null
          ? AllowedReferences.allowsType(owner)
          : AllowedReferences.allowsMember(owner, member);
    }

    /** Returns the name of the class without its package. */
    String simpleOwner() {
      return owner.substring(1 + Math.max(owner.lastIndexOf('.'), owner.lastIndexOf('$')));
    }

    @Override
    public String toString() {
      return member == null || member.startsWith("<") ? owner : owner + "." + member;
    }

    private static void addDescriptorClasses(String descriptor, Set<BytecodeReference> classes) {
      if (descriptor.startsWith("(")) {
        for (Type argument : Type.getArgumentTypes(descriptor)) {
          addClass(argument, classes::add);
        }
        addClass(Type.getReturnType(descriptor), classes::add);
      } else {
        addClass(Type.getType(descriptor), classes::add);
      }
    }

    private static void addClass(Type type, Consumer<BytecodeReference> classes) {
      Type elementType = type.getSort() == Type.ARRAY ? type.getElementType() : type;
      if (elementType.getSort() == Type.OBJECT) {
        classes.accept(new BytecodeReference(elementType.getClassName(), null));
      }
    }
  }
}
