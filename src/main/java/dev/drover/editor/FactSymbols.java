package dev.drover.editor;

import dev.drover.editor.Cursor.Section;
import dev.drover.rules.compiler.FactVocabulary;
import dev.drover.rules.source.FactCatalogue;
import dev.drover.rules.source.FactCatalogue.FactDescription;
import dev.drover.rules.source.FactContract;
import java.lang.reflect.Field;
import java.lang.reflect.Member;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.eclipse.lsp4j.CompletionItemKind;

/**
 * Lists facts and their members. The compiler knows their names, and the catalogue their meaning.
 */
final class FactSymbols {
  /** The classes with constants or functions for rules, beside those that the catalogue lists. */
  private static final List<String> HELPER_TYPES =
      List.of(
          "Score",
          "Tasks",
          "OcfExitCode",
          "OperationResult",
          "ReasonRank",
          "RemedyKind",
          "TextOrder",
          "ValueParser");

  /** Java gives these to every record or enum. */
  private static final Set<String> GENERATED_METHODS =
      Set.of("equals", "hashCode", "toString", "values", "valueOf");

  private final FactCatalogue catalogue;
  private final FactVocabulary vocabulary;
  private final FactMeanings meanings;

  FactSymbols(FactCatalogue catalogue, FactVocabulary vocabulary) {
    this.catalogue = catalogue;
    this.vocabulary = vocabulary;
    this.meanings = new FactMeanings(catalogue);
  }

  Optional<Class<?>> findType(String name) {
    return vocabulary.typeNames().contains(name) ? vocabulary.find(name) : Optional.empty();
  }

  Optional<Symbol> describeType(String name) {
    return findType(name).map(this::describe);
  }

  /** Returns the facts that the conditions of a stage can match. */
  List<Symbol> readableIn(String stage) {
    return findFacts(contract -> contract.isKnownIn(stage)).map(this::describe).toList();
  }

  /** Returns the facts that a stage can conclude, and the class of their scores. */
  List<Symbol> constructorsIn(String stage) {
    return Stream.concat(concludableIn(stage), findType("Score").stream())
        .map(this::describe)
        .toList();
  }

  /** Returns each way to create a fact that a stage can conclude. */
  List<Symbol> conclusionsIn(String stage) {
    List<Symbol> symbols = new ArrayList<>();
    for (Class<?> fact : concludableIn(stage).toList()) {
      methodsOf(fact)
          .filter(FactVocabulary::isFactory)
          .forEach(factory -> symbols.add(describe(fact, factory).withPrefix(qualifierOf(fact))));
      symbols.add(describe(fact).withPrefix("new "));
    }
    return symbols;
  }

  List<Symbol> typesWithConstants() {
    Stream<String> enums = catalogue.valueLists().stream().map(FactCatalogue.ValueList::type);
    return Stream.concat(HELPER_TYPES.stream(), enums)
        .flatMap(name -> describeType(name).stream())
        .toList();
  }

  /** Returns the fields and methods of a value. Conclusions must call a field like a method. */
  List<Symbol> membersOf(Class<?> type, Section section) {
    List<Symbol> symbols = new ArrayList<>();
    List<RecordComponent> fields =
        type.isRecord() ? List.of(type.getRecordComponents()) : List.of();
    for (RecordComponent field : fields) {
      String name = field.getName();
      symbols.add(
          new Symbol(
              name,
              section == Section.CONCLUSIONS ? name + "()" : name,
              CompletionItemKind.Field,
              field.getType().getSimpleName() + " " + name,
              meanings.ofField(type, name)));
    }
    methodsOf(type)
        .filter(method -> !isStatic(method))
        .filter(method -> fields.stream().noneMatch(field -> field.getAccessor().equals(method)))
        .forEach(method -> symbols.add(describe(type, method)));
    return symbols;
  }

  /** Returns the factory methods, constants and nested types of a class. */
  List<Symbol> staticMembersOf(Class<?> type) {
    List<Symbol> symbols = new ArrayList<>();
    methodsOf(type)
        .filter(FactSymbols::isStatic)
        .forEach(each -> symbols.add(describe(type, each)));
    constantsOf(type).forEach(constant -> symbols.add(describe(constant)));
    Stream.of(type.getClasses())
        .filter(nested -> nested.getEnclosingClass() == type)
        .forEach(nested -> symbols.add(describe(nested)));
    return symbols;
  }

  /** Returns the named values of a type, each with the name of that type before it. */
  List<Symbol> qualifiedConstantsOf(Class<?> type) {
    return constantsOf(type)
        .filter(constant -> constant.getType() == type)
        .map(constant -> describe(constant).withPrefix(qualifierOf(type)))
        .toList();
  }

  private Stream<Class<?>> concludableIn(String stage) {
    return findFacts(contract -> contract.canBeConcludedIn(stage));
  }

  /**
   * Returns the facts that the rules declare, and then the selected built-in ones, internal last.
   */
  private Stream<Class<?>> findFacts(Predicate<FactContract> isSelected) {
    return Stream.concat(
            vocabulary.typeNames().stream().filter(vocabulary::isDeclared),
            catalogue.facts().stream()
                .filter(fact -> isSelected.test(fact.contract()))
                .sorted(Comparator.comparing(fact -> fact.contract().kind()))
                .map(FactDescription::name))
        .flatMap(name -> findType(name).stream());
  }

  private Symbol describe(Class<?> type) {
    String name = type.getSimpleName();
    return new Symbol(
        name,
        name,
        type.isEnum() ? CompletionItemKind.Enum : CompletionItemKind.Class,
        name + (type.isRecord() ? FactVocabulary.describeFields(type) : ""),
        meanings.ofType(type));
  }

  private Symbol describe(Class<?> owner, Method method) {
    String name = method.getName();
    return new Symbol(
        name,
        method.getParameterCount() == 0 ? name + "()" : name,
        CompletionItemKind.Method,
        method.getReturnType().getSimpleName()
            + " "
            + name
            + FactVocabulary.describeParameters(method),
        meanings.ofMethod(owner, method));
  }

  private Symbol describe(Field constant) {
    String name = constant.getName();
    return new Symbol(
        name,
        name,
        CompletionItemKind.Constant,
        constant.getType().getSimpleName() + " " + name,
        meanings.ofConstant(constant.getDeclaringClass(), name));
  }

  private static String qualifierOf(Class<?> type) {
    return FactMeanings.nameInRules(type) + ".";
  }

  /** Returns the methods that Drover defines. Java's own would crowd them out. */
  private static Stream<Method> methodsOf(Class<?> type) {
    return Stream.of(type.getMethods())
        .filter(method -> method.getDeclaringClass().getName().startsWith("dev.drover."))
        .filter(method -> !method.isSynthetic() && !GENERATED_METHODS.contains(method.getName()))
        .sorted(Comparator.comparing(Method::getName).thenComparing(Method::getParameterCount));
  }

  private static Stream<Field> constantsOf(Class<?> type) {
    return Stream.of(type.getFields()).filter(FactSymbols::isStatic);
  }

  private static boolean isStatic(Member member) {
    return Modifier.isStatic(member.getModifiers());
  }
}
