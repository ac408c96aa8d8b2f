package dev.drover.format.cib;

import dev.drover.format.InputException;
import dev.drover.format.InputException.InputProblem;
import dev.drover.format.configuration.ConfigurationWithTemplates;
import dev.drover.format.configuration.OptionMistake;
import dev.drover.format.xml.XmlElement;
import dev.drover.format.xml.XmlReader;
import dev.drover.format.xml.XmlReader.XmlLimits;
import dev.drover.model.config.Configuration;
import dev.drover.model.status.ClusterState;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Reads a Cluster Information Base into a cluster state. The input may be compressed with gzip or
 * bzip2.
 *
 * <p>Translates former names, follows references and merges templates, so that the rest of the
 * program needs no knowledge of the format. Skips access lists, because Drover has none.
 */
public final class CibReader {
  /** The omission that {@link #readForConversion} reports for the status section. */
  public static final String OMITTED_STATUS = "the status, with transient attributes and tickets";

  /** A CIB as a state, and its configuration with the templates. */
  public record Conversion(ClusterState state, ConfigurationWithTemplates content) {}

  private CibReader() {}

  /**
   * Reads a stream to its end, without closing it.
   *
   * @param name the name of the input in problems
   * @param onWarning receives each word that has no effect
   * @throws InputException if the stream contains no valid CIB; lists up to 20 problems with line
   *     and column
   * @throws IOException if the stream cannot be read
   */
  public static ClusterState read(InputStream input, String name, Consumer<InputProblem> onWarning)
      throws IOException, InputException {
    return read(parse(input, name, XmlLimits.DEFAULT), onWarning);
  }

  /**
   * Reads a CIB that no cluster has stored, so that the limit for instances applies.
   *
   * @see #read(InputStream, String, Consumer)
   */
  public static ClusterState readNew(
      InputStream input, String name, Consumer<InputProblem> onWarning)
      throws IOException, InputException {
    return readNew(parse(input, name, XmlLimits.DEFAULT), onWarning);
  }

  /**
   * Reads the configuration of a CIB that no cluster has stored, with its templates.
   *
   * @param onOmission receives a line for each part of the CIB that the result lacks
   * @see #readNew(InputStream, String, Consumer)
   */
  public static Conversion readForConversion(
      InputStream input, String name, Consumer<InputProblem> onWarning, Consumer<String> onOmission)
      throws IOException, InputException {
    CibDocument document = parse(input, name, XmlLimits.DEFAULT);
    ClusterState state = readNew(document, onWarning);
    ConfigurationWithTemplates content = withTemplates(state, document);
    CibOmissions.find(document.root(), content).forEach(onOmission);
    return new Conversion(state, content);
  }

  private static ClusterState readNew(CibDocument document, Consumer<InputProblem> onWarning)
      throws InputException {
    for (XmlElement element :
        document
            .root()
            .children("configuration")
            .flatMap(XmlElement::selfAndDescendants)
            .toList()) {
      Map<String, String> settings =
          element.is("nvpair")
              ? Map.of(element.get("name", ""), element.get("value", ""))
              : element.attributes();
      for (Map.Entry<String, String> setting : settings.entrySet()) {
        OptionMistake mistake =
            OptionMistake.ofInstanceCount(setting.getKey(), setting.getValue()).orElse(null);
        if (mistake != null) {
          document.addProblem(element, mistake.found(), mistake.expected(), null);
        }
      }
    }
    return read(document, onWarning);
  }

  /**
   * Reads the configuration in a text, with its templates.
   *
   * @param name the name of the text in problems
   */
  public static ConfigurationWithTemplates readWithTemplates(String text, String name)
      throws IOException, InputException {
    InputStream input = new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8));
    CibDocument document = parse(input, name, XmlLimits.DEFAULT);
    return withTemplates(read(document, warning -> {}), document);
  }

  private static ConfigurationWithTemplates withTemplates(
      ClusterState state, CibDocument document) {
    return new ConfigurationWithTemplates(
        state.configuration(),
        ConfigurationReader.readTemplates(document, configurationOf(document.root())));
  }

  static CibDocument parse(InputStream input, String name, XmlLimits limits)
      throws IOException, InputException {
    return new CibDocument(name, XmlReader.read(input, name, limits), limits.problems());
  }

  static ClusterState read(CibDocument document, Consumer<InputProblem> onWarning)
      throws InputException {
    XmlElement cib = document.root();
    if (!cib.is("cib")) {
      document.addUnknownWord(cib, cib.toString(), "<cib> as the root element", List.of("<cib>"));
      document.throwIfInvalid();
    }
    SettingReader settings = new SettingReader(document);
    Configuration configuration =
        new ConfigurationReader(document, settings)
            .read(configurationOf(cib))
            .withFileDefaults(FileDefaultsElement.read(document, cib));
    ClusterState state =
        new ClusterState(configuration, new StatusReader(document, settings).read(cib));
    document.throwIfInvalid();
    document.warnings().forEach(onWarning);
    return state;
  }

  private static XmlElement configurationOf(XmlElement cib) {
    return cib.child("configuration").orElseGet(() -> XmlElement.of("configuration"));
  }

  /** Returns the resource default that has replaced a cluster option; null if there is none. */
  public static @Nullable String resourceDefaultFor(String option) {
    return SettingReader.FormerNames.RESOURCE_DEFAULTS.get(option);
  }

  /** Returns the operation default that has replaced a cluster option; null if there is none. */
  public static @Nullable String operationDefaultFor(String option) {
    return SettingReader.FormerNames.OPERATION_DEFAULTS.get(option);
  }
}
