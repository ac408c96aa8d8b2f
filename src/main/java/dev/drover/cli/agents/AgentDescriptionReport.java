package dev.drover.cli.agents;

import dev.drover.cli.agents.AgentSource.NamedMetadata;
import dev.drover.fencing.agent.FenceAgentMetadata;
import dev.drover.format.OptionCatalogue;
import dev.drover.format.OptionDefinition;
import dev.drover.format.OptionDefinition.OptionScope;
import dev.drover.format.report.JsonObjectWriter;
import dev.drover.format.xml.AgentMetadata;
import dev.drover.format.xml.AgentMetadata.Flag;
import dev.drover.format.xml.AgentMetadata.Parameter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;
import picocli.CommandLine.Help;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.Help.Column;
import picocli.CommandLine.Help.Column.Overflow;
import picocli.CommandLine.Help.TextTable;

/** Describes an agent and its parameters, as text or JSON. */
final class AgentDescriptionReport {
  private static final int WIDTH = 80;
  private static final int INDENT = 6;

  private AgentDescriptionReport() {}

  /** Returns text of 80 columns, with required parameters first. */
  static String text(NamedMetadata agent) {
    AgentMetadata metadata = agent.metadata();
    StringBuilder text = new StringBuilder();
    addParagraphs(text, 0, agent.agent() + ": " + metadata.summary());
    if (!metadata.description().isEmpty()) {
      text.append('\n');
      addParagraphs(text, 0, metadata.description());
    }
    List<Parameter> parameters = parameters(agent);
    text.append(parameters.isEmpty() ? "\nIt has no parameters.\n" : "\nParameters:\n");
    for (Parameter parameter : parameters) {
      text.append("  ").append(heading(parameter)).append('\n');
      addParagraphs(text, INDENT, parameter.description());
    }
    return text.toString();
  }

  /** Returns the parameters that are in use: required ones first, and then the others by name. */
  private static List<Parameter> parameters(NamedMetadata agent) {
    Stream<Parameter> own =
        agent.metadata().parameters().stream()
            .filter(parameter -> !parameter.is(Flag.DEPRECATED))
            .flatMap(parameter -> asConfigurable(agent, parameter))
            .sorted(
                Comparator.comparing((Parameter parameter) -> !parameter.mustBeSet())
                    .thenComparing(Parameter::name));
    return agent.agent().isFenceDevice()
        ? Stream.concat(
                own,
                OptionCatalogue.load().inScopes(OptionScope.FENCE_DEVICE).stream()
                    .map(AgentDescriptionReport::parameter))
            .toList()
        : own.toList();
  }

  /** Omits a parameter that only the cluster sets. One that it fills in is never required. */
  private static Stream<Parameter> asConfigurable(NamedMetadata agent, Parameter parameter) {
    if (!agent.agent().isFenceDevice()
        || !FenceAgentMetadata.CLUSTER_PARAMETERS.contains(parameter.name())) {
      return Stream.of(parameter);
    }
    return FenceAgentMetadata.TARGET_PARAMETERS.contains(parameter.name())
        ? Stream.of(
            new Parameter(
                parameter.name(),
                Set.of(),
                parameter.type(),
                null,
                parameter.replacedName(),
                parameter.values(),
                parameter.description() + "\nBy default, the device's name for the node to fence."))
        : Stream.empty();
  }

  private static Parameter parameter(OptionDefinition option) {
    return new Parameter(
        option.name(),
        Set.of(),
        option.type().name().toLowerCase(Locale.ROOT),
        option.defaultValue(),
        null,
        option.values(),
        option.meaning().replaceAll("\\s+", " "));
  }

  private static String heading(Parameter parameter) {
    List<String> notes = new ArrayList<>();
    if (parameter.mustBeSet()) {
      notes.add("required");
    }
    notes.add(
        parameter.values().isEmpty() ? parameter.type() : String.join("|", parameter.values()));
    if (parameter.defaultValue() != null && !parameter.defaultValue().isEmpty()) {
      notes.add("default: " + parameter.defaultValue());
    }
    notes.removeIf(String::isEmpty);
    return notes.isEmpty()
        ? parameter.name()
        : parameter.name() + " (" + String.join(", ", notes) + ")";
  }

  /** Adds a text whose paragraphs are separated by empty lines. */
  private static void addParagraphs(StringBuilder text, int indent, String paragraphs) {
    if (paragraphs.isBlank()) {
      return;
    }
    List<String> lines = new ArrayList<>();
    for (String paragraph : paragraphs.strip().split("\\n\\s*\\n")) {
      TextTable table =
          TextTable.forColumns(
              Help.defaultColorScheme(Ansi.OFF), new Column(WIDTH, indent, Overflow.WRAP));
      table.indentWrappedLines = 0;
      table.addRowValues(paragraph.replaceAll("\\s+", " ").strip());
      lines.add(table.toString());
    }
    text.append(String.join("\n", lines));
  }

  /** Returns one JSON object. */
  static String json(NamedMetadata agent) {
    return JsonObjectWriter.toJsonWithInlineLists(json -> {
      json.writeText("agent", agent.agent().toString());
      json.writeText("summary", agent.metadata().summary());
      json.writeText("description", agent.metadata().description());
      json.writeList(
          "parameters",
          parameters(agent),
          parameter -> {
            json.writeText("name", parameter.name());
            json.writeBoolean("required", parameter.mustBeSet());
            json.writeText("type", parameter.type());
            json.writeText("default", parameter.defaultValue());
            json.writeTextList("values", parameter.values());
            json.writeText("description", parameter.description());
          });
    });
  }
}
