package dev.drover.format.xml;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Represents one element of a document with its position.
 *
 * @param text the text of the element without that of its children, and without surrounding white
 *     space
 * @param line from 1
 * @param column from 1
 */
public record XmlElement(
    String name,
    Map<String, String> attributes,
    List<XmlElement> children,
    String text,
    int line,
    int column) {
  /** Creates an element without text or children. */
  public XmlElement(String name, Map<String, String> attributes, int line, int column) {
    this(name, attributes, new ArrayList<>(), "", line, column);
  }

  /** Creates an element for writing, with attributes as for {@link #attributesOf}. */
  public static XmlElement of(String name, @Nullable Object... namesAndValues) {
    return new XmlElement(name, attributesOf(namesAndValues), 0, 0);
  }

  /** Returns attributes from names and values in turn, without those whose value is null. */
  public static Map<String, String> attributesOf(@Nullable Object... namesAndValues) {
    Map<String, String> attributes = new LinkedHashMap<>();
    for (int i = 0; i + 1 < namesAndValues.length; i += 2) {
      Object value = namesAndValues[i + 1];
      if (value != null) {
        attributes.put(String.valueOf(namesAndValues[i]), value.toString());
      }
    }
    return attributes;
  }

  /** Adds a child, and returns it. */
  public XmlElement add(XmlElement child) {
    children.add(child);
    return child;
  }

  /** Adds a new child, and returns it. */
  public XmlElement add(String childName, @Nullable Object... namesAndValues) {
    return add(of(childName, namesAndValues));
  }

  /** Returns the value of an attribute; null if it is missing. */
  public @Nullable String get(String attribute) {
    return attributes.get(attribute);
  }

  /** Returns the value of an attribute, or the default if it is missing. */
  public String get(String attribute, String defaultValue) {
    return attributes.getOrDefault(attribute, defaultValue);
  }

  /** Returns whether the element has one of these names. */
  public boolean is(String... names) {
    return List.of(names).contains(name);
  }

  /** Returns the id; empty if there is none. */
  public String id() {
    return get("id", "");
  }

  /** Returns the children with this name, in document order. */
  public Stream<XmlElement> children(String childName) {
    return children.stream().filter(child -> child.name.equals(childName));
  }

  /** Returns the first child with this name. */
  public Optional<XmlElement> child(String childName) {
    return children(childName).findFirst();
  }

  /** Returns the children of all children with this name. */
  public Stream<XmlElement> grandchildren(String childName) {
    return children(childName).flatMap(child -> child.children.stream());
  }

  /** Returns this element and all of its descendants, in document order. */
  public Stream<XmlElement> selfAndDescendants() {
    return Stream.of(this).mapMulti(XmlElement::visit);
  }

  private void visit(Consumer<XmlElement> visitor) {
    visitor.accept(this);
    for (XmlElement child : children) {
      child.visit(visitor);
    }
  }

  /** Returns the start tag with the id as its only attribute. */
  @Override
  public String toString() {
    String id = get("id");
    return id == null ? "<" + name + ">" : "<" + name + " id=\"" + id + "\">";
  }
}
