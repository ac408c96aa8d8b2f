package dev.drover.format.xml;

import dev.drover.format.InputException;
import dev.drover.format.InputException.InputProblem;
import dev.drover.format.xml.AgentMetadata.Action;
import dev.drover.format.xml.AgentMetadata.Flag;
import dev.drover.format.xml.AgentMetadata.Parameter;
import dev.drover.format.xml.XmlReader.XmlLimits;
import dev.drover.model.fact.ValueParser;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Reads the XML metadata that OCF agents and fencing agents have in common. */
public final class AgentMetadataReader {
  /** Ten times the size of the largest metadata in common packages. */
  private static final XmlLimits LIMITS = new XmlLimits(1 << 20, 10_000, 16, 50, 64 * 1024, 20);

  /**
   * The reference to an external document type with which most agents begin. It is never fetched.
   */
  private static final Pattern EXTERNAL_DOCTYPE =
      Pattern.compile("<!DOCTYPE\\s+resource-agent\\s+SYSTEM\\s+\"[^\"<>\\[]*\"\\s*>");

  private AgentMetadataReader() {}

  /**
   * Reads metadata.
   *
   * @param agent the name of the agent in problems
   * @throws InvalidMetadataException if the text is invalid; the message has position and reason
   */
  public static AgentMetadata read(String agent, String text) throws InvalidMetadataException {
    try {
      XmlElement root = parse(agent, text);
      return new AgentMetadata(
          joinLines(root.get("shortdesc", description(root, "shortdesc"))),
          description(root, "longdesc"),
          root.child("version").map(XmlElement::text).orElse(""),
          root.grandchildren("parameters")
              .filter(each -> each.is("parameter"))
              .map(AgentMetadataReader::parameter)
              .toList(),
          root.grandchildren("actions")
              .filter(each -> each.is("action"))
              .map(each -> new Action(each.get("name", ""), each.attributes()))
              .toList());
    } catch (InputException | IOException e) {
      throw new InvalidMetadataException(String.valueOf(e.getMessage()));
    }
  }

  private static XmlElement parse(String agent, String text) throws IOException, InputException {
    String source = sourceName(agent);
    // Any other document type may define entities, so the reader rejects it.
    Matcher type = EXTERNAL_DOCTYPE.matcher(text.strip());
    byte[] bytes = type.replaceFirst("").getBytes(StandardCharsets.UTF_8);
    XmlElement root = XmlReader.read(new ByteArrayInputStream(bytes), source, LIMITS);
    if (!root.is("resource-agent")) {
      throw new InputException(
          new InputProblem(
              source, root.line(), root.column(), root.toString(), "<resource-agent>", null));
    }
    return root;
  }

  /** Returns the name of an agent's metadata in problems. */
  public static String sourceName(String agent) {
    return "metadata of " + agent;
  }

  private static Parameter parameter(XmlElement element) {
    Set<Flag> flags = EnumSet.allOf(Flag.class);
    flags.removeIf(
        flag -> !ValueParser.isTrue(element.get(flag.name().toLowerCase(Locale.ROOT), "0")));
    element.child("deprecated").ifPresent(note -> flags.add(Flag.DEPRECATED));
    XmlElement content = element.child("content").orElseGet(() -> XmlElement.of("content"));
    String description = description(element, "longdesc");
    return new Parameter(
        element.get("name", ""),
        flags,
        content.get("type", ""),
        content.get("default"),
        element.get("obsoletes"),
        content.children("option").map(option -> option.get("value", "")).toList(),
        description.isEmpty() ? joinLines(description(element, "shortdesc")) : description);
  }

  /** Returns a text in English, or else in the first language that there is. */
  private static String description(XmlElement element, String name) {
    return element
        .children(name)
        .filter(each -> each.get("lang", "en").startsWith("en"))
        .findFirst()
        .or(() -> element.child(name))
        .map(XmlElement::text)
        .map(text -> text.lines().map(String::strip).collect(Collectors.joining("\n")).strip())
        .orElse("");
  }

  private static String joinLines(String text) {
    return text.strip().replaceAll("\\s+", " ");
  }
}
