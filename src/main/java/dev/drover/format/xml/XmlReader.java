package dev.drover.format.xml;

import com.ctc.wstx.api.WstxInputProperties;
import com.ctc.wstx.stax.WstxInputFactory;
import dev.drover.format.CompressedInput;
import dev.drover.format.CompressedInput.DamagedArchiveException;
import dev.drover.format.InputException;
import dev.drover.format.InputException.InputProblem;
import dev.drover.format.Prose;
import dev.drover.format.xml.CompactAttributes.ValueInterner;
import java.io.CharConversionException;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import javax.xml.stream.Location;
import javax.xml.stream.XMLInputFactory;
import javax.xml.stream.XMLStreamConstants;
import javax.xml.stream.XMLStreamException;
import javax.xml.stream.XMLStreamReader;
import org.jspecify.annotations.Nullable;

/**
 * Reads an XML document into elements, within limits. The input may be compressed. Document types
 * are rejected, so that the parser never fetches or expands anything.
 */
public final class XmlReader {
  /**
   * Limits the size of an XML document. The defaults depend on the size of the heap. The reader
   * rejects larger input before it fills the memory.
   *
   * @param characters of the document, after decompression
   * @param elements of the document
   * @param depth of nested elements
   * @param attributes of one element
   * @param attributeLength characters of one attribute value or text
   * @param problems the number of problems after which reading ends
   */
  public record XmlLimits(
      long characters,
      long elements,
      int depth,
      int attributes,
      int attributeLength,
      int problems) {
    public static final XmlLimits DEFAULT = forHeap(Runtime.getRuntime().maxMemory());

    /** Returns limits for documents that fit into a heap, and that admit every stored CIB. */
    public static XmlLimits forHeap(long bytes) {
      long characters = Math.max(16L << 20, Math.min(512L << 20, bytes / 8));
      long elements = Math.max(1 << 20, Math.min(4_000_000, bytes / 512));
      return new XmlLimits(characters, elements, 64, 200, 1 << 20, 20);
    }
  }

  private XmlReader() {}

  /**
   * Reads one document.
   *
   * @param name the name of the input in problems
   * @return the root element
   * @throws InputException if the input is not an XML document within the limits
   * @throws IOException if the stream cannot be read
   */
  public static XmlElement read(InputStream input, String name, XmlLimits limits)
      throws IOException, InputException {
    try {
      XMLStreamReader reader = factory(limits).createXMLStreamReader(CompressedInput.unpack(input));
      try {
        return read(reader, name);
      } finally {
        reader.close();
      }
    } catch (XMLStreamException malformed) {
      Throwable cause = malformed.getNestedException();
      if (cause instanceof DamagedArchiveException damaged) {
        throw damaged.describe(name);
      }
      if (cause instanceof IOException unreadable && !(cause instanceof CharConversionException)) {
        throw unreadable;
      }
      throw problem(name, malformed);
    } catch (DamagedArchiveException damaged) {
      throw damaged.describe(name);
    }
  }

  private static XMLInputFactory factory(XmlLimits limits) {
    // Created directly, because another implementation on the class path would ignore the limits.
    XMLInputFactory factory = new WstxInputFactory();
    factory.setProperty(XMLInputFactory.SUPPORT_DTD, false);
    factory.setProperty(XMLInputFactory.IS_SUPPORTING_EXTERNAL_ENTITIES, false);
    factory.setProperty(XMLInputFactory.IS_NAMESPACE_AWARE, false);
    // Lazy parsing would report errors later, as unchecked exceptions.
    factory.setProperty(WstxInputProperties.P_LAZY_PARSING, false);
    factory.setProperty(WstxInputProperties.P_MAX_CHARACTERS, limits.characters());
    factory.setProperty(WstxInputProperties.P_MAX_ELEMENT_COUNT, limits.elements());
    factory.setProperty(WstxInputProperties.P_MAX_ELEMENT_DEPTH, limits.depth());
    factory.setProperty(WstxInputProperties.P_MAX_ATTRIBUTES_PER_ELEMENT, limits.attributes());
    factory.setProperty(WstxInputProperties.P_MAX_ATTRIBUTE_SIZE, limits.attributeLength());
    factory.setProperty(WstxInputProperties.P_MAX_TEXT_LENGTH, limits.attributeLength());
    return factory;
  }

  private static XmlElement read(XMLStreamReader reader, String name)
      throws XMLStreamException, InputException {
    Deque<OpenElement> open = new ArrayDeque<>();
    ValueInterner valueInterner = new ValueInterner();
    XmlElement root = null;
    while (reader.hasNext()) {
      switch (reader.next()) {
        case XMLStreamConstants.START_ELEMENT -> open.push(new OpenElement(reader, valueInterner));
        case XMLStreamConstants.END_ELEMENT -> {
          XmlElement element = open.pop().close();
          if (open.isEmpty()) {
            root = element;
          } else {
            open.peek().children.add(element);
          }
        }
        case XMLStreamConstants.CHARACTERS, XMLStreamConstants.CDATA -> {
          if (!reader.isWhiteSpace() && !open.isEmpty()) {
            open.peek().text.append(reader.getText());
          }
        }
        case XMLStreamConstants.DTD ->
            throw new InputException(
                problem(name, reader.getLocation(), "<!DOCTYPE", "no document type"));
        default -> {
          // Comments, white space and processing instructions have no meaning here.
        }
      }
    }
    if (root == null) {
      throw new InputException(
          new InputProblem(name, 1, 1, Prose.NOTHING, "an XML document", null));
    }
    return root;
  }

  /** An element whose end tag was not read yet. */
  private static final class OpenElement {
    private final String name;
    private final Map<String, String> attributes;
    private final List<XmlElement> children = new ArrayList<>();
    private final StringBuilder text = new StringBuilder(0);
    private final Location location;

    private OpenElement(XMLStreamReader reader, ValueInterner valueInterner) {
      name = reader.getLocalName();
      attributes = new CompactAttributes(reader, valueInterner);
      location = reader.getLocation();
    }

    private XmlElement close() {
      return new XmlElement(
          name,
          attributes,
          List.copyOf(children),
          text.toString().strip(),
          location.getLineNumber(),
          location.getColumnNumber());
    }
  }

  private static InputException problem(String name, XMLStreamException malformed) {
    // The parser appends the position on a second line, but problems already begin with it.
    String message = String.valueOf(malformed.getMessage()).lines().findFirst().orElse("").strip();
    String expected =
        message.matches(".*\\blimit\\b.*") ? "a document within the limits" : "well-formed XML";
    return new InputException(problem(name, malformed.getLocation(), message, expected));
  }

  private static InputProblem problem(
      String name, @Nullable Location location, String found, String expected) {
    int line = location == null ? 0 : Math.max(0, location.getLineNumber());
    int column = location == null ? 0 : Math.max(0, location.getColumnNumber());
    return new InputProblem(name, line, column, found, expected, null);
  }
}
