package dev.drover.format.xml;

import dev.drover.format.InputException;
import dev.drover.format.xml.XmlReader.XmlLimits;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An element of an XML document that keeps its text. Changes leave comments, quotes and white space
 * elsewhere as they are, and new elements are indented like their neighbours.
 */
public final class EditableElement {
  private static final Pattern ATTRIBUTE =
      Pattern.compile("\\s+([^\\s=]+)\\s*=\\s*(\"[^\"]*\"|'[^']*')");
  private static final String INDENTATION = "  ";

  private final String name;
  private final Map<String, String> attributes;
  private final List<EditableElement> children = new ArrayList<>();
  private @Nullable EditableElement parent;

  /** The text between the previous tag and the start tag. */
  private String leadingText = "";

  /** The start tag without its closing {@code >} or {@code />}. */
  private String startTag;

  /** The text between the last child and the end tag. */
  private String closingText = "";

  /** Empty if the start tag ends the element. */
  private String endTag = "";

  /** The text after the root element. */
  private String trailingText = "";

  private EditableElement(String name, Map<String, String> attributes, String startTag) {
    this.name = name;
    this.attributes = new LinkedHashMap<>(attributes);
    this.startTag = startTag;
  }

  /** Creates an element without attributes or children. */
  public static EditableElement named(String name) {
    return new EditableElement(name, Map.of(), "<" + name);
  }

  /**
   * Reads a document, and returns its root.
   *
   * @param source the name of the text in problems
   */
  public static EditableElement parse(String text, String source)
      throws IOException, InputException {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    XmlElement parsed = XmlReader.read(new ByteArrayInputStream(bytes), source, XmlLimits.DEFAULT);
    TagScanner scanner = new TagScanner(text);
    EditableElement root = read(parsed, scanner);
    root.trailingText = scanner.readText();
    return root;
  }

  private static EditableElement read(XmlElement parsed, TagScanner scanner) {
    String leadingText = scanner.readText();
    String tag = scanner.readTag();
    boolean isEmpty = tag.endsWith("/>");
    EditableElement element =
        new EditableElement(
            parsed.name(), parsed.attributes(), tag.substring(0, tag.length() - (isEmpty ? 2 : 1)));
    element.leadingText = leadingText;
    for (XmlElement each : parsed.children()) {
      EditableElement child = read(each, scanner);
      child.parent = element;
      element.children.add(child);
    }
    if (!isEmpty) {
      element.closingText = scanner.readText();
      element.endTag = scanner.readTag();
    }
    return element;
  }

  public String name() {
    return name;
  }

  /** Returns whether the element has one of these names. */
  public boolean is(String... names) {
    return List.of(names).contains(name);
  }

  /** Returns the id; empty if there is none. */
  public String id() {
    return get("id", "");
  }

  /** Returns the value of an attribute; null if it is missing. */
  public @Nullable String get(String attribute) {
    return attributes.get(attribute);
  }

  /** Returns the value of an attribute, or the default if it is missing. */
  public String get(String attribute, String defaultValue) {
    return attributes.getOrDefault(attribute, defaultValue);
  }

  public Map<String, String> attributes() {
    return Map.copyOf(attributes);
  }

  /** Returns null for the root, and for an element that is not in a document. */
  public @Nullable EditableElement parent() {
    return parent;
  }

  /** Returns the children with one of these names, in document order. */
  public List<EditableElement> children(String... names) {
    return children.stream().filter(child -> child.is(names)).toList();
  }

  /** Returns the first child with this name. */
  public Optional<EditableElement> child(String childName) {
    return children(childName).stream().findFirst();
  }

  /** Returns this element and all of its descendants, in document order. */
  public Stream<EditableElement> selfAndDescendants() {
    return Stream.concat(
        Stream.of(this), children.stream().flatMap(EditableElement::selfAndDescendants));
  }

  /** Returns whether this element comes before one of its siblings. */
  public boolean isBefore(EditableElement sibling) {
    return parent != null && parent.children.indexOf(this) < parent.children.indexOf(sibling);
  }

  /** Sets an attribute, or removes it if the value is null. */
  public void set(String attribute, @Nullable String value) {
    String former = value == null ? attributes.remove(attribute) : attributes.put(attribute, value);
    if (former == null) {
      if (value != null) {
        String tag = startTag.stripTrailing();
        startTag = tag + " " + attribute + "=" + quote(value) + startTag.substring(tag.length());
      }
      return;
    }
    Matcher matcher = ATTRIBUTE.matcher(startTag);
    while (!former.equals(value) && matcher.find()) {
      if (matcher.group(1).equals(attribute)) {
        String start =
            value == null
                ? startTag.substring(0, matcher.start())
                : startTag.substring(0, matcher.start(2)) + quote(value);
        startTag = start + startTag.substring(matcher.end());
        return;
      }
    }
  }

  private static String quote(String value) {
    return '"'
        + XmlWriter.withoutInvalidCharacters(value)
            .replace("&", "&amp;")
            .replace("<", "&lt;")
            .replace(">", "&gt;")
            .replace("\"", "&quot;")
            .replace("\t", "&#9;")
            .replace("\n", "&#10;")
            .replace("\r", "&#13;")
        + '"';
  }

  /** Adds a child after all others, and returns it. */
  public EditableElement add(EditableElement child) {
    return addBefore(null, child);
  }

  /**
   * Adds a child, and returns it. One that moves here takes the comments before it along.
   *
   * @param next the child that follows it; null for the end
   */
  public EditableElement addBefore(@Nullable EditableElement next, EditableElement child) {
    if (child.parent != null) {
      child.parent.children.remove(child);
    }
    String lineStart = lineStart();
    String childLineStart;
    if (children.isEmpty()) {
      childLineStart = lineStart.isEmpty() ? "" : lineStart + indentation();
    } else {
      childLineStart = children.get(children.size() - 1).lineStart();
    }
    if (children.isEmpty() && !closingText.contains("\n")) {
      closingText += lineStart;
    }
    if (endTag.isEmpty()) {
      endTag = "</" + name + ">";
    }
    String formerLineStart = child.lineStart();
    if (formerLineStart.isEmpty()) {
      child.leadingText += childLineStart;
    } else if (!childLineStart.isEmpty()) {
      child.selfAndDescendants().forEach(each -> each.indent(formerLineStart, childLineStart));
    }
    child.parent = this;
    children.add(next == null ? children.size() : children.indexOf(next), child);
    return child;
  }

  private void indent(String formerLineStart, String lineStart) {
    leadingText = leadingText.replace(formerLineStart, lineStart);
    closingText = closingText.replace(formerLineStart, lineStart);
  }

  /** Returns the line break and the indentation before the start tag; empty if there is none. */
  private String lineStart() {
    int lineBreak = leadingText.lastIndexOf('\n');
    if (lineBreak < 0) {
      return "";
    }
    String line = leadingText.substring(lineBreak + 1);
    String indentation = line.substring(0, line.length() - line.stripLeading().length());
    return (leadingText.startsWith("\r", lineBreak - 1) ? "\r\n" : "\n") + indentation;
  }

  /** Returns by how much this element is indented more than its parent. */
  private String indentation() {
    String outer = parent == null ? "" : parent.lineStart();
    String own = lineStart();
    return !outer.isEmpty() && own.startsWith(outer) ? own.substring(outer.length()) : INDENTATION;
  }

  /** Removes this element from its parent. The comments before it stay. */
  public void remove() {
    if (parent == null) {
      return;
    }
    int index = parent.children.indexOf(this);
    parent.children.remove(index);
    String comments = leadingText.stripTrailing();
    if (index < parent.children.size()) {
      EditableElement next = parent.children.get(index);
      next.leadingText = comments + next.leadingText;
    } else {
      parent.closingText = comments + parent.closingText;
    }
    if (parent.children.isEmpty() && parent.closingText.isBlank()) {
      parent.closingText = "";
      parent.endTag = "";
    }
    leadingText = lineStart();
    parent = null;
  }

  /** Returns the text of this element; that of the whole document for the root. */
  public String toText() {
    StringBuilder text = new StringBuilder();
    write(text);
    return text.append(trailingText).toString();
  }

  private void write(StringBuilder text) {
    text.append(leadingText).append(startTag).append(endTag.isEmpty() ? "/>" : ">");
    children.forEach(child -> child.write(text));
    text.append(closingText).append(endTag);
  }

  /** Returns the start tag with the id as its only attribute. */
  @Override
  public String toString() {
    return XmlElement.of(name).with("id", get("id")).toString();
  }

  /** Splits a well-formed document into tags and the text between them. */
  private static final class TagScanner {
    private static final Map<String, String> ENDS_OF_OTHER_MARKUP =
        Map.of("<!--", "-->", "<![CDATA[", "]]>", "<?", "?>");

    private final String text;
    private int position;

    TagScanner(String text) {
      this.text = text;
    }

    /** Reads up to the next start or end tag, or to the end of the document. */
    String readText() {
      int start = position;
      do {
        int next = text.indexOf('<', position);
        position = next < 0 ? text.length() : next;
      } while (skipOtherMarkup());
      return text.substring(start, position);
    }

    private boolean skipOtherMarkup() {
      for (Map.Entry<String, String> markup : ENDS_OF_OTHER_MARKUP.entrySet()) {
        if (text.startsWith(markup.getKey(), position)) {
          position = text.indexOf(markup.getValue(), position + markup.getKey().length());
          return true;
        }
      }
      return false;
    }

    String readTag() {
      int start = position;
      for (char next = text.charAt(position++); next != '>'; next = text.charAt(position++)) {
        if (next == '"' || next == '\'') {
          position = text.indexOf(next, position) + 1;
        }
      }
      return text.substring(start, position);
    }
  }
}
