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

  /** Creates an element for writing. */
  public static XmlElement of(String name) {
    return new XmlElement(name, new LinkedHashMap<>(), 0, 0);
  }

  /** Sets an attribute unless its value is null, and returns this element. */
  public XmlElement with(String attribute, @Nullable Object value) {
    if (value != null) {
      attributes.put(attribute, value.toString());
    }
    return this;
  }

  /** Sets several attributes, and returns this element. */
  public XmlElement withAll(Map<String, String> values) {
    attributes.putAll(values);
    return this;
  }

  /** Adds a child, and returns it. */
  public XmlElement add(XmlElement child) {
    children.add(child);
    return child;
  }

  /** Adds a new child, and returns it. */
  public XmlElement add(String childName) {
    return add(of(childName));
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
