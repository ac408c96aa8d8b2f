package dev.drover.change;

import dev.drover.change.edit.ClusterDocument;
import dev.drover.format.InputException;
import dev.drover.format.InputException.InputProblem;
import dev.drover.format.InputFile;
import dev.drover.format.cib.CibWriter;
import dev.drover.format.yaml.ProblemCollector;
import dev.drover.format.yaml.YamlNode;
import dev.drover.format.yaml.YamlTreeReader;
import dev.drover.model.status.ClusterState;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.protocol.ForecastScope;
import dev.drover.state.ConfigurationOverride;
import java.io.IOException;
import java.io.StringWriter;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** Port: reads, tries and replaces a configuration. */
public interface ConfigurationStore extends AutoCloseable {
  /**
   * The text of a configuration.
   *
   * @param name the name of the file
   */
  record ConfigurationText(String name, String text) {
    public boolean isCib() {
      return InputFile.isXml(text);
    }

    public ClusterState readState() throws IOException, InputException {
      return readState(mistake -> {});
    }

    /** Reads the configuration and the state of the nodes, and reports parts without effect. */
    public ClusterState readState(Consumer<InputProblem> onWarning)
        throws IOException, InputException {
      return ConfigurationTextReader.readState(name, text, isCib(), onWarning);
    }

    /** Returns the content as a CIB, also that of a cluster file. */
    public String toCib() throws IOException, InputException {
      if (isCib()) {
        return text;
      }
      StringWriter cib = new StringWriter();
      CibWriter.write(readState().asCib(), cib);
      return cib.toString();
    }

    /** Returns the content as a cluster file, also that of a CIB. */
    public ClusterDocument toDocument() throws IOException, InputException {
      if (isCib()) {
        return new ClusterDocument(name, CibConversion.toView(this).root());
      }
      ProblemCollector problems = ProblemCollector.forStoredText(name);
      YamlNode root = YamlTreeReader.parse(text, problems);
      problems.throwIfAny();
      return new ClusterDocument(name, root);
    }
  }

  /** Reads the current configuration. The next replacement must be based on it. */
  ConfigurationText read() throws IOException, InputException;

  /**
   * Returns what a configuration would change, as {@code config apply --dry-run} prints it.
   *
   * @param overrideChanges the overrides that would be removed, and the stops that would be made
   * @param isForAdministrators whether a change follows that needs the role {@code administer}
   */
  CommandResponse preview(
      ConfigurationText configuration,
      List<ConfigurationOverride> overrideChanges,
      boolean isForAdministrators)
      throws IOException, InputException;

  /** Returns what a configuration would change by itself. */
  default CommandResponse preview(ConfigurationText configuration)
      throws IOException, InputException {
    return preview(configuration, List.of(), false);
  }

  /** Returns the resources that the last previewed change may affect in an unknown way. */
  default List<String> findUnpredictable(Set<String> subjects) {
    return List.of();
  }

  /** Sets how far the forecasts of later previews reach. */
  default void setForecastScope(ForecastScope scope) {}

  /** Lets the next change fail unless the cluster is still in the state of a forecast. */
  default void requireBasis(String basis) {}

  /** Runs the health checks that a configuration adds or changes. Nothing runs in a file. */
  default ChangedChecks tryChangedChecks(ConfigurationText configuration)
      throws IOException, InputException {
    return ChangedChecks.NONE;
  }

  /** Returns the stops that are kept apart from the text; empty if the store has only a text. */
  default Optional<List<ConfigurationOverride>> stopOverrides() {
    return Optional.empty();
  }

  /**
   * Returns the rejection of a configuration that would undo an operator's stop.
   *
   * @param named the settings that the command sets or removes by name
   */
  default Optional<CommandResponse> checkStops(
      ConfigurationText configuration, List<ConfigurationOverride> named)
      throws IOException, InputException {
    return Optional.empty();
  }

  /** Describes the running services that a configuration omits. Nothing runs in a file. */
  default Optional<String> findOmittedServices(ConfigurationText configuration, Set<String> mayStop)
      throws IOException, InputException {
    return Optional.empty();
  }

  /** Describes each name of {@code --may-stop} that is no resource of the text read last. */
  default List<String> describeUnknownExemptions(Set<String> mayStop)
      throws IOException, InputException {
    return List.of();
  }

  /** Whether the operator has given {@code --force}. */
  default boolean isForced() {
    return false;
  }

  /** Replaces the configuration, unless it has changed since it was read, and changes overrides. */
  CommandResponse replace(
      ConfigurationText configuration, List<ConfigurationOverride> overrideChanges)
      throws IOException, InputException;

  /** Returns those changes of overrides that would have an effect. A file has no overrides. */
  default List<ConfigurationOverride> findEffective(List<ConfigurationOverride> changes) {
    return List.of();
  }

  /** Fails unless the configuration that was read is certain to be the current one. */
  default void requireCurrent() throws IOException {}

  /** Returns whether the configuration has changed since it was read. */
  boolean isOutdated() throws IOException;

  @Override
  void close();
}
