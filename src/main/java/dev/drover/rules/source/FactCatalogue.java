package dev.drover.rules.source;

import dev.drover.format.PackagedText;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * All facts that rules can use, by name, and the named values of their fields; packaged with the
 * program when it is built.
 */
public record FactCatalogue(List<FactDescription> facts, List<ValueList> valueLists) {
  /**
   * The packaged file. It has a line for each fact, with its fields, methods and factories behind
   * it, and one for each list of values, with the values behind it.
   */
  public static final String RESOURCE = "META-INF/drover/facts";

  private static final String FACT = "fact";
  private static final String FIELD = "field";
  private static final String FACTORY = "factory";
  private static final String METHOD = "method";
  private static final String VALUE_LIST = "values";
  private static final String VALUE = "value";

  /** Reads what was packaged. */
  public static FactCatalogue load() {

    return parse(PackagedText.read(FactCatalogue.class, "/" + RESOURCE));
  }

  /** Finds a fact by its name. */
  public Optional<FactDescription> find(String name) {
    return facts.stream().filter(fact -> fact.name().equals(name)).findFirst();
  }

  /** The named values that the fields of a fact can have. */
  public List<ValueList> valuesOf(FactDescription fact) {
    return valueLists.stream()
        .filter(values -> fact.fields().stream().anyMatch(field -> field.has(values.type(), fact)))
        .toList();
  }

  static FactCatalogue parse(String text) {
    List<FactDescription> facts = new ArrayList<>();
    List<FactDescription.Field> fields = new ArrayList<>();
    List<FactDescription.Factory> factories = new ArrayList<>();
    List<FactDescription.Method> methods = new ArrayList<>();
    List<ValueList> valueLists = new ArrayList<>();
    List<ValueList.Value> values = new ArrayList<>();
    for (String line : text.lines().toList()) {
      String[] cells = line.split("\t", -1);
      switch (cells[0]) {
        case FACT -> {
          fields = new ArrayList<>();
          factories = new ArrayList<>();
          methods = new ArrayList<>();
          FactContract contract = new FactContract(cells[3], cells[4], cells[5]);
          facts.add(new FactDescription(cells[1], cells[2], contract, fields, factories, methods));
        }
        case FIELD -> fields.add(new FactDescription.Field(cells[1], cells[2], cells[3]));
        case FACTORY -> factories.add(new FactDescription.Factory(cells[1], cells[2], cells[3]));
        case METHOD ->
            methods.add(new FactDescription.Method(cells[1], cells[2], cells[3], cells[4]));
        case VALUE_LIST -> {
          values = new ArrayList<>();
          valueLists.add(new ValueList(cells[1], cells[2], values));
        }
        case VALUE -> values.add(new ValueList.Value(cells[1], cells[2]));
        default -> throw new IllegalStateException("unknown line: " + line);
      }
    }
    return new FactCatalogue(List.copyOf(facts), List.copyOf(valueLists));
  }

  /** The text that {@link #load} reads. */
  public String text() {
    StringBuilder text = new StringBuilder();
    for (FactDescription fact : facts) {
      FactContract contract = fact.contract();
      append(
          text,
          FACT,
          fact.name(),
          fact.meaning(),
          contract.knownFrom(),
          contract.insertedFor(),
          contract.concludedUntil());
      for (FactDescription.Field field : fact.fields()) {
        append(text, FIELD, field.name(), field.type(), field.meaning());
      }
      for (FactDescription.Method method : fact.methods()) {
        append(text, METHOD, method.name(), method.parameters(), method.type(), method.meaning());
      }
      for (FactDescription.Factory factory : fact.factories()) {
        append(text, FACTORY, factory.name(), factory.parameters(), factory.meaning());
      }
    }
    for (ValueList values : valueLists) {
      append(text, VALUE_LIST, values.type(), values.meaning());
      for (ValueList.Value value : values.values()) {
        append(text, VALUE, value.name(), value.meaning());
      }
    }
    return text.toString();
  }

  private static void append(StringBuilder text, String... cells) {
    text.append(String.join("\t", cells)).append('\n');
  }

  /**
   * One fact that rules can match or conclude.
   *
   * @param meaning a sentence or more
   */
  public record FactDescription(
      String name,
      String meaning,
      FactContract contract,
      List<Field> fields,
      List<Factory> factories,
      List<Method> methods) {
    /**
     * A method that conditions and conclusions can call on the fact.
     *
     * @param parameters their names, separated by commas
     * @param type the type of the result
     * @param meaning empty if the name says all
     */
    public record Method(String name, String parameters, String type, String meaning) {}

    /**
     * A static method that creates the fact.
     *
     * @param parameters their names, separated by commas
     * @param meaning empty if the name says all
     */
    public record Factory(String name, String parameters, String meaning) {}

    /**
     * One component of a fact.
     *
     * @param type as a rule author writes it, such as {@code String}
     * @param meaning empty if the name says all
     */
    public record Field(String name, String type, String meaning) {
      private boolean has(String valueType, FactDescription owner) {
        String name = valueType.replace(owner.name() + ".", "");
        return List.of(type.split("[^\\w.]+")).contains(name);
      }
    }
  }

  /**
   * The named values that a field can have.
   *
   * @param type as a rule author writes it, such as {@code OnFail}
   * @param meaning a sentence or more
   */
  public record ValueList(String type, String meaning, List<Value> values) {
    /**
     * One of the values.
     *
     * @param meaning empty if the name says all
     */
    public record Value(String name, String meaning) {}
  }
}
