package dev.drover.rules.example;

import dev.drover.model.fact.CurrentTime;
import dev.drover.rules.RuleEngine;
import dev.drover.rules.source.FactCatalogue;
import dev.drover.rules.source.FactCatalogue.FactDescription;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Finds the classes of the facts that rules can name. */
public final class FactTypes {
  private static final FactCatalogue CATALOGUE = FactCatalogue.load();

  private final Map<String, Class<?>> declared;

  public FactTypes(RuleEngine rules) {
    declared = rules.declaredFacts();
  }

  /** Finds a fact. One that the rules declare hides a built-in one, as it does in the rules. */
  public Optional<Class<?>> find(String name) {
    return Optional.<Class<?>>ofNullable(declared.get(name))
        .or(() -> CATALOGUE.find(name).filter(fact -> !name.isEmpty()).map(FactTypes::load));
  }

  public Set<String> names() {
    Set<String> names = new TreeSet<>(declared.keySet());
    CATALOGUE.facts().forEach(fact -> names.add(fact.name()));
    return names;
  }

  private static Class<?> load(FactDescription fact) {
    try {
      return Class.forName(CurrentTime.class.getPackageName() + "." + fact.name());
    } catch (ClassNotFoundException missing) {
      throw new IllegalStateException("the catalogue lists an unknown fact", missing);
    }
  }
}
