package dev.drover.format.xml;

import com.ctc.wstx.stax.WstxOutputFactory;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.io.Writer;
import java.util.Map;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamWriter;

/**
 * Writes an indented XML document element by element. Characters that XML does not allow become
 * U+FFFD, because agents may report any text.
 *
 * <p>Every method throws {@link UncheckedIOException} if writing fails.
 */
public final class XmlWriter {
  private static final int REPLACEMENT = 0xFFFD;

  private final XMLStreamWriter writer;

  private int depth;

  /**
   * Creates an empty document.
   *
   * @param out the destination; stays open
   */
  public XmlWriter(Writer out) {
    try {
      writer = new WstxOutputFactory().createXMLStreamWriter(out);
    } catch (XMLStreamException problem) {
      throw failure(problem);
    }
  }

  /** Writes the XML declaration, which must come first. */
  public void writeDeclaration() {
    write(() -> writer.writeStartDocument("UTF-8", "1.0"));
    write(() -> writer.writeCharacters("\n"));
  }

  /** Writes the start tag of an element with children. */
  public void startElement(XmlElement element) {
    writeLine(() -> {
      writer.writeStartElement(element.name());
      writeAttributes(element.attributes());
    });
    depth++;
  }

  /** Writes the end tag of the innermost open element. */
  public void endElement() {
    depth--;
    writeLine(writer::writeEndElement);
  }

  /** Writes an element without children. */
  private void writeEmptyElement(XmlElement element) {
    writeLine(() -> {
      writer.writeEmptyElement(element.name());
      writeAttributes(element.attributes());
    });
  }

  /** Writes an element that contains only text. */
  public void writeTextElement(XmlElement element, String text) {
    writeLine(() -> {
      writer.writeStartElement(element.name());
      writeAttributes(element.attributes());
      writer.writeCharacters(withoutInvalidCharacters(text));
      writer.writeEndElement();
    });
  }

  /** Writes an element with all of its descendants. */
  public void writeTree(XmlElement element) {
    if (element.children().isEmpty()) {
      writeEmptyElement(element);
    } else {
      startElement(element);
      element.children().forEach(this::writeTree);
      endElement();
    }
  }

  /** Ends the document and flushes the output. */
  public void endDocument() {
    write(writer::writeEndDocument);
    write(writer::close);
  }

  private void writeAttributes(Map<String, String> attributes) throws XMLStreamException {
    for (Map.Entry<String, String> attribute : attributes.entrySet()) {
      writer.writeAttribute(attribute.getKey(), withoutInvalidCharacters(attribute.getValue()));
    }
  }

  private void writeLine(WriteStep content) {
    write(() -> writer.writeCharacters("  ".repeat(depth)));
    write(content);
    write(() -> writer.writeCharacters("\n"));
  }

  static String withoutInvalidCharacters(String text) {
    if (text.codePoints().allMatch(XmlWriter::isAllowed)) {
      return text;
    }
    StringBuilder allowed = new StringBuilder(text.length());
    text.codePoints()
        .map(point -> isAllowed(point) ? point : REPLACEMENT)
        .forEach(allowed::appendCodePoint);
    return allowed.toString();
  }

  private static boolean isAllowed(int point) {
    boolean space = point == '\t' || point == '\n' || point == '\r';
    return space
        || (point >= 0x20 && point < Character.MIN_SURROGATE)
        || (point > Character.MAX_SURROGATE && point < 0xFFFE)
        || point >= Character.MIN_SUPPLEMENTARY_CODE_POINT;
  }

  private static void write(WriteStep step) {
    try {
      step.write();
    } catch (XMLStreamException problem) {
      throw failure(problem);
    }
  }

  private static RuntimeException failure(XMLStreamException problem) {
    return problem.getNestedException() instanceof IOException cause
        ? new UncheckedIOException(cause)
        : new IllegalStateException(problem);
  }

  /** Writes a part of the document. */
  private interface WriteStep {
    void write() throws XMLStreamException;
  }
}
