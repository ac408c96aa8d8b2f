package dev.drover.editor;

import dev.drover.model.fact.CurrentTime;
import dev.drover.rules.source.FactCatalogue;
import dev.drover.rules.source.FactCatalogue.FactDescription;
import dev.drover.rules.source.FactCatalogue.ValueList;
import dev.drover.rules.source.FactContract;
import java.lang.reflect.Method;
import java.lang.reflect.Parameter;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the descriptions of classes and their members in the catalogue; empty if it has none. */
record FactMeanings(FactCatalogue catalogue) {
  /** Returns the name of a class as a rule writes it, such as {@code Finding.Severity}. */
  static String nameInRules(Class<?> type) {
    Class<?> owner = type.getEnclosingClass();
    return (owner == null ? "" : owner.getSimpleName() + ".") + type.getSimpleName();
  }

  String ofType(Class<?> type) {
    return findFact(type)
        .map(FactMeanings::describe)
        .or(() -> findValues(type).map(ValueList::meaning))
        .orElse("");
  }

  String ofField(Class<?> type, String name) {
    return findFact(type).stream()
        .flatMap(fact -> fact.fields().stream())
        .filter(field -> field.name().equals(name))
        .map(FactDescription.Field::meaning)
        .findFirst()
        .orElse("");
  }

  String ofMethod(Class<?> type, Method method) {
    String name = method.getName();
    String parameters =
        Stream.of(method.getParameters()).map(Parameter::getName).collect(Collectors.joining(", "));
    return findFact(type).stream()
        .flatMap(fact ->
            Stream.concat(
                fact.methods().stream()
                    .filter(
                        each -> each.name().equals(name) && each.parameters().equals(parameters))
                    .map(FactDescription.Method::meaning),
                fact.factories().stream()
                    .filter(
                        each -> each.name().equals(name) && each.parameters().equals(parameters))
                    .map(FactDescription.Factory::meaning)))
        .findFirst()
        .orElse("");
  }

  String ofConstant(Class<?> type, String name) {
    return findValues(type).stream()
        .flatMap(list -> list.values().stream())
        .filter(value -> value.name().equals(name))
        .map(ValueList.Value::meaning)
        .findFirst()
        .orElse("");
  }

  private static String describe(FactDescription fact) {
    FactContract contract = fact.contract();
    String origin =
        switch (contract.kind()) {
          case INPUT -> "Drover inserts it.";
          case CONCLUSION -> "Rules can conclude it until " + contract.concludedUntil() + ".";
          case INTERNAL -> "It passes between built-in rules.";
        };
    String fields =
        fact.fields().stream()
            .filter(field -> !field.meaning().isEmpty())
            .map(field -> "\n" + field.name() + ": " + field.meaning())
            .collect(Collectors.joining());
    return "%s\n\nIt is known from %s. %s\n%s"
        .formatted(fact.meaning(), contract.knownFrom(), origin, fields)
        .strip();
  }

  private Optional<FactDescription> findFact(Class<?> type) {
    boolean isBuiltIn = type.getPackageName().equals(CurrentTime.class.getPackageName());
    return isBuiltIn ? catalogue.find(nameInRules(type)) : Optional.empty();
  }

  private Optional<ValueList> findValues(Class<?> type) {
    return catalogue.valueLists().stream()
        .filter(list -> list.type().equals(nameInRules(type)))
        .findFirst();
  }
}
