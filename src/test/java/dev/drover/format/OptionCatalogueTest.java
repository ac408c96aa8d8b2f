package dev.drover.format;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.format.OptionDefinition.OptionScope;
import dev.drover.format.OptionDefinition.OptionType;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class OptionCatalogueTest {
  private final OptionCatalogue catalogue = OptionCatalogue.load();

  @Test
  void everyOptionAcceptsItsDefault() {
    List<String> wrong =
        catalogue.all().stream()
            .filter(
                option -> option.defaultValue() != null && !option.accepts(option.defaultValue()))
            .map(OptionDefinition::name)
            .toList();
    assertEquals(List.of(), wrong);
  }

  @Test
  void everyMeaningEndsASentenceAndEveryChoiceListsItsValues() {
    for (OptionDefinition option : catalogue.all()) {
      assertTrue(option.meaning().endsWith("."), option.name());
      assertEquals(option.type() == OptionType.CHOICE, !option.values().isEmpty(), option.name());
    }
  }

  @Test
  void noNameIsUsedTwiceInAScope() {
    for (OptionScope scope : OptionScope.values()) {
      Set<String> seen = new HashSet<>();
      catalogue.inScopes(scope).stream()
          .flatMap(option -> Stream.concat(Stream.of(option.name()), option.formerNames().stream()))
          .forEach(name -> assertTrue(seen.add(name), scope + " has " + name + " twice"));
      assertFalse(seen.isEmpty(), scope.label());
    }
  }

  @Test
  void findsOptionsByFormerNames() {
    assertEquals(
        "fencing-enabled",
        catalogue.findByFormerName("stonith-enabled", OptionScope.CLUSTER).orElseThrow().name());
    assertEquals(
        "promoted-max",
        catalogue.findByFormerName("master-max", OptionScope.CLONE).orElseThrow().name());
  }

  @Test
  void checksValuesByType() {
    OptionDefinition delay = catalogue.find("failure-timeout", OptionScope.RESOURCE).orElseThrow();
    assertTrue(
        Stream.of("0", "10s", "5min", "PT1H", "P1D", "500ms", "1h").allMatch(delay::accepts));
    assertFalse(Stream.of("soon", "10 apples", "P", "").anyMatch(delay::accepts));
    OptionDefinition port = catalogue.find("remote-port", OptionScope.RESOURCE).orElseThrow();
    assertTrue(port.accepts("3121"));
    assertFalse(port.accepts("70000"));
  }
}
