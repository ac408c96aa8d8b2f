package dev.drover.change;

import dev.drover.format.InputException;
import dev.drover.format.InputFile;
import dev.drover.format.Sha256;
import dev.drover.format.xml.PrivateParameters;
import dev.drover.format.yaml.ClusterFileComparison;
import dev.drover.format.yaml.ClusterFileComparison.Difference;
import dev.drover.format.yaml.ClusterFileWriter;
import dev.drover.model.config.Configuration;
import dev.drover.protocol.ClusterMessage.CommandResponse;
import dev.drover.protocol.OperatorRequest;
import dev.drover.protocol.OperatorRequest.ShowAgentMetadata;
import dev.drover.protocol.OperatorRequest.ShowConfiguration;
import dev.drover.protocol.ResponseData.ConfigurationState;
import dev.drover.state.ConfigurationOverride;
import dev.drover.state.ConfigurationOverride.Overrides;
import dev.drover.state.StopOption;
import java.io.IOException;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A configuration file of a cluster, with the log index at which it was read.
 *
 * @param index the index of the last change, by a file or a command; 0 if unknown
 * @param text the text of the file, without the comments that {@code config show} adds
 * @param overrides the settings that commands have overridden, without values that may be secret
 * @param statedStops the stops in the text that a file may drop; null if the leader does not say
 */
public record ShownConfiguration(
    long index,
    String text,
    List<ConfigurationOverride> overrides,
    @Nullable List<ConfigurationOverride> statedStops) {

  private static final int HASH_LENGTH = 4;

  private static final Pattern MARK =
      Pattern.compile("(?m)^(?:#|<!--) state (\\d{1,18}-[0-9a-f]{8})(?: -->)?\\s*$\\n?");

  /** Creates a configuration without overrides. */
  public ShownConfiguration(long index, String text) {
    this(index, text, List.of(), null);
  }

  /**
   * Reads the configuration of a running cluster.
   *
   * @throws FailedCommandException if the cluster does not show it
   */
  public static ShownConfiguration read(ClusterSession session) throws IOException {
    CommandResponse response =
        FailedCommandException.requireSuccess(session.send(new ShowConfiguration()));
    ConfigurationState state = response.result().configuration();
    String shown = response.text();
    if (state == null || state.commentLength() > shown.length()) {
      throw new IOException("the leader's response contains no configuration");
    }
    return new ShownConfiguration(
        state.index(),
        shown.substring(0, shown.length() - state.commentLength()),
        state.overrides(),
        state.statedStops());
  }

  /** Whether the leader has a protocol version before 8. */
  public boolean isFromOlderLeader() {
    return statedStops == null;
  }

  /**
   * Returns the overrides that are stops. An older leader hides the values, which count as stops.
   */
  public List<ConfigurationOverride> stops() {
    return overrides.stream()
        .flatMap(each ->
            StopOption.of(each)
                .map(option -> each.value() == null ? option.toStop(each.target()) : each)
                .stream())
        .filter(StopOption::isStop)
        .toList();
  }

  /** Returns the stops without those that a command has made for its own work. */
  List<ConfigurationOverride> lastingStops() {
    return stops().stream().filter(stop -> stop.owner() == null).toList();
  }

  /** Returns the stop by which a resource is disabled, which may be that of its group. */
  public Optional<ConfigurationOverride> findDisabling(String resource)
      throws IOException, InputException {
    Configuration effective = new Overrides(stops()).apply(configuration());
    return effective
        .findResource(resource)
        .flatMap(found -> InheritedStops.findDisabling(found, effective));
  }

  /** Whether a file is known to have added a stop of the text. */
  boolean isStatedByFile(ConfigurationOverride stop) {
    return statedStops != null && statedStops.stream().anyMatch(stop::hasSameSubject);
  }

  /** Returns a name for the state of the file: its index, and a hash of its text. */
  public String mark() {
    byte[] hash = Sha256.of(text.stripTrailing());
    return index + "-" + HexFormat.of().formatHex(hash, 0, HASH_LENGTH);
  }

  /** Returns whether a mark belongs to the same text, regardless of overrides. */
  public boolean hasSameText(String mark) {
    return mark.substring(mark.indexOf('-')).equals(mark().substring(mark().indexOf('-')));
  }

  public boolean isCib() {
    return InputFile.isXml(text);
  }

  /**
   * Returns the name of a file with an extension that tells the cluster its format, whatever the
   * user has called it.
   */
  public static String withExtension(String name, String text) {
    if (InputFile.isXml(text) == ConfigurationTextReader.isCibName(name)) {
      return name;
    }
    return name + (InputFile.isXml(text) ? ".xml" : ".yaml");
  }

  /** Returns the name of a file with this text. */
  public String fileName() {
    return isCib() ? "cluster.xml" : "cluster.yaml";
  }

  /**
   * Reads the text.
   *
   * @throws InputException if it is invalid, for example because a later release wrote it
   */
  public Configuration configuration() throws IOException, InputException {
    if (text.isBlank()) {
      return Configuration.EMPTY;
    }
    return ConfigurationTextReader.readState(fileName(), text, isCib(), mistake -> {})
        .configuration();
  }

  /** Sends a request to the cluster. */
  @FunctionalInterface
  public interface Requester {
    CommandResponse send(OperatorRequest request) throws IOException;
  }

  /** Returns the differences of another configuration from this one, without secrets. */
  public List<Difference> differences(ShownConfiguration other, Requester cluster)
      throws IOException, InputException {
    return differences(configuration(), other.configuration(), cluster);
  }

  static List<Difference> differences(Configuration before, Configuration after, Requester cluster)
      throws IOException {
    return before.equals(after)
        ? List.of()
        : ClusterFileComparison.differences(
            before, after, findPrivateParameters(cluster, before, after)::isDeclared);
  }

  /** Asks the cluster for the metadata of the agents in some configurations. */
  public static PrivateParameters findPrivateParameters(
      Requester cluster, Configuration... configurations) throws IOException {
    PrivateParameters found = new PrivateParameters();
    for (String agent :
        Stream.of(configurations)
            .flatMap(each -> found.findUnknownAgents(each).stream())
            .distinct()
            .toList()) {
      CommandResponse metadata = cluster.send(new ShowAgentMetadata(agent));
      if (metadata.succeeded()) {
        found.add(agent, metadata.text());
      }
    }
    return found;
  }

  /** Returns the text as a cluster file. */
  public String clusterFile() throws IOException, InputException {
    return isCib() ? ClusterFileWriter.write(configuration()) : text;
  }

  /** Adds a comment with a mark to the end of a text. */
  public static String withMark(String text, String mark) {
    String comment = InputFile.isXml(text) ? "<!-- state " + mark + " -->" : "# state " + mark;
    return text.stripTrailing() + "\n" + comment + "\n";
  }

  /** Returns the mark in a text. */
  public static Optional<String> markIn(String text) {
    Matcher matcher = MARK.matcher(text);
    return matcher.find() ? Optional.of(matcher.group(1)) : Optional.empty();
  }

  public static String withoutMark(String text) {
    return MARK.matcher(text).replaceAll("");
  }
}
