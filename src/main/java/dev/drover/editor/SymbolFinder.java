package dev.drover.editor;

import dev.drover.editor.Cursor.Binding;
import dev.drover.editor.Cursor.Section;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.eclipse.lsp4j.CompletionItemKind;

/** Finds the names that a rule of a stage can use at the cursor. */
record SymbolFinder(FactSymbols facts, Cursor cursor, String stage) {
  /** Limits the search for a type, which follows a chain of calls and variables. */
  private static final int MAX_STEPS = 30;

  /**
   * The type of an expression.
   *
   * @param isClassName whether the expression names the class, and not one of its values
   */
  private record ExpressionType(Class<?> type, boolean isClassName) {}

  /** Returns the names that fit at the cursor, the most likely ones first. */
  List<Symbol> findCandidates() {
    if (cursor.section() == Section.OTHER) {
      return List.of();
    }
    Optional<Cursor> receiver = cursor.receiver();
    if (receiver.isPresent()) {
      return typeOf(receiver.get(), MAX_STEPS).map(this::membersOf).orElse(List.of());
    }
    return cursor.section() == Section.CONDITIONS ? findInConditions() : findInConclusions();
  }

  /** Finds the name under the cursor. A fact is found even in a stage that cannot use it. */
  Optional<Symbol> findAtCursor() {
    String word = cursor.word();
    Optional<Symbol> type =
        cursor.receiver().isEmpty() ? facts.describeType(word) : Optional.empty();
    return type.or(
        () -> findCandidates().stream().filter(symbol -> symbol.name().equals(word)).findFirst());
  }

  private List<Symbol> findInConditions() {
    Optional<Class<?>> fact = enclosingFact(cursor);
    if (fact.isEmpty()) {
      return cursor.word().startsWith("$") ? variables() : facts.readableIn(stage);
    }
    List<Symbol> symbols = new ArrayList<>();
    cursor
        .before("==")
        .or(() -> cursor.before("!="))
        .flatMap(left -> typeOf(left, MAX_STEPS))
        .ifPresent(left -> symbols.addAll(facts.qualifiedConstantsOf(left.type())));
    symbols.addAll(facts.membersOf(fact.get(), Section.CONDITIONS));
    symbols.addAll(variables());
    symbols.addAll(facts.typesWithConstants());
    return symbols;
  }

  private List<Symbol> findInConclusions() {
    if (cursor.follows("new")) {
      return facts.constructorsIn(stage);
    }
    if (cursor.enclosingCalls().isEmpty()) {
      return List.of(
          new Symbol(
              "insertLogical",
              "insertLogical",
              CompletionItemKind.Function,
              "insertLogical(fact)",
              "Concludes a fact, which exists as long as the conditions of the rule are true."));
    }
    if (cursor.before("(").filter(call -> call.word().equals("insertLogical")).isPresent()) {
      return facts.conclusionsIn(stage);
    }
    return Stream.concat(variables().stream(), facts.typesWithConstants().stream()).toList();
  }

  private List<Symbol> membersOf(ExpressionType receiver) {
    return receiver.isClassName()
        ? facts.staticMembersOf(receiver.type())
        : facts.membersOf(receiver.type(), cursor.section());
  }

  private List<Symbol> variables() {
    return cursor.bindings().stream().map(this::describe).distinct().toList();
  }

  private Symbol describe(Binding binding) {
    String type =
        typeOf(binding.value(), MAX_STEPS)
            .map(found -> found.type().getSimpleName() + " ")
            .orElse("");
    String name = binding.variable();
    return new Symbol(name, name, CompletionItemKind.Variable, type + name, "");
  }

  /** Returns the fact of the pattern around a position. */
  private Optional<Class<?>> enclosingFact(Cursor position) {
    return position.enclosingCalls().stream()
        .filter(call -> !call.follows("new"))
        .flatMap(call -> facts.findType(call.word()).stream())
        .findFirst();
  }

  /** Returns the type of the expression that ends with the name at a position. */
  private Optional<ExpressionType> typeOf(Cursor position, int remainingSteps) {
    if (remainingSteps == 0) {
      return Optional.empty();
    }
    String name = position.word();
    Optional<Cursor> receiver = position.receiver();
    if (receiver.isPresent()) {
      return typeOf(receiver.get(), remainingSteps - 1)
          .flatMap(owner -> typeOfMember(owner.type(), name));
    }
    if (name.startsWith("$")) {
      return position.bindings().stream()
          .filter(binding -> binding.variable().equals(name))
          .findFirst()
          .flatMap(binding -> typeOf(binding.value(), remainingSteps - 1))
          .map(bound -> new ExpressionType(bound.type(), false));
    }
    if (name.equals("this")) {
      return enclosingFact(position).map(fact -> new ExpressionType(fact, false));
    }
    return facts
        .findType(name)
        .map(type -> new ExpressionType(type, !position.follows("new")))
        .or(() -> enclosingFact(position).flatMap(fact -> typeOfMember(fact, name)));
  }

  private static Optional<ExpressionType> typeOfMember(Class<?> owner, String name) {
    Stream<Class<?>> values =
        Stream.concat(
            Stream.of(owner.getMethods())
                .filter(method -> method.getName().equals(name))
                .map(Method::getReturnType),
            Stream.of(owner.getFields())
                .filter(field -> field.getName().equals(name))
                .map(Field::getType));
    return Stream.concat(
            values.map(type -> new ExpressionType(type, false)),
            Stream.of(owner.getClasses())
                .filter(nested -> nested.getSimpleName().equals(name))
                .map(nested -> new ExpressionType(nested, true)))
        .findFirst();
  }
}
