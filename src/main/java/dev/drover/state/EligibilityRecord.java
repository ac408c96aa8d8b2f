package dev.drover.state;

import dev.drover.model.AgentId;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.NodeConfig;
import dev.drover.model.config.ResourceConfig;
import dev.drover.model.fact.AgentTrait;
import dev.drover.model.problem.ProblemText;
import dev.drover.model.status.IneligibilityAttribute;
import dev.drover.state.ConfigurationOverride.Kind;
import dev.drover.state.RecordVersion.Flag;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Records on which nodes a primitive must not be promoted. The record consists of overrides: a mark
 * is a node attribute, and the version is stored like a cluster option that no rule reads.
 *
 * @param version a {@link RecordVersion}, or {@link #NO_VERSION} if there is no record; marks bind
 *     even then
 * @param marks the overrides that mark nodes
 */
public record EligibilityRecord(
    String primitive, String version, List<ConfigurationOverride> marks) {
  public static final String NO_VERSION = "none";

  private static final String PREFIX = "#eligibility-";

  /** Returns what some overrides record about a primitive. */
  public static EligibilityRecord of(List<ConfigurationOverride> overrides, String primitive) {
    String version =
        overrides.stream()
            .filter(versionOverride(primitive, null)::hasSameSubject)
            .flatMap(override -> Stream.ofNullable(override.value()))
            .findFirst()
            .orElse(NO_VERSION);
    String attribute = IneligibilityAttribute.of(primitive);
    return new EligibilityRecord(
        primitive,
        version,
        overrides.stream().filter(each -> isMark(each) && each.name().equals(attribute)).toList());
  }

  /** Returns the existing records, including those of removed resources. */
  public static List<EligibilityRecord> allOf(List<ConfigurationOverride> overrides) {
    return overrides.stream()
        .filter(EligibilityRecord::isVersion)
        .map(version -> of(overrides, primitiveOf(version)))
        .toList();
  }

  /** Whether an override is the version of a record, and changes no option. */
  public static boolean isVersion(ConfigurationOverride override) {
    return override.kind() == Kind.CLUSTER_OPTION && override.name().startsWith(PREFIX);
  }

  private static boolean isMark(ConfigurationOverride override) {
    return override.kind() == Kind.NODE_ATTRIBUTE
        && IneligibilityAttribute.matches(override.name());
  }

  /** Whether an override is a version or a mark. */
  public static boolean isPart(ConfigurationOverride override) {
    return isVersion(override) || isMark(override);
  }

  /** Returns the primitive of an override that {@link #isPart is a part} of a record. */
  public static String primitiveOf(ConfigurationOverride part) {
    return isVersion(part)
        ? part.name().substring(PREFIX.length())
        : IneligibilityAttribute.primitiveOf(part.name());
  }

  /** Whether the agent of a resource keeps a record, even if it has none at present. */
  public static boolean isKeptBy(ResourceConfig resource) {
    AgentId agent = resource.agent();
    return agent != null && AgentTrait.RECORDS_ELIGIBILITY.appliesTo(agent);
  }

  /** Returns what the agent has noted about the eligible data; empty if nothing. */
  public String note() {
    return RecordVersion.noteOf(version);
  }

  /** Returns the flags of the version, in a set that the caller may change. */
  public Set<Flag> flags() {
    return RecordVersion.flagsOf(version);
  }

  public boolean isPaused() {
    return flags().contains(Flag.PAUSED);
  }

  public boolean exists() {
    return !version.equals(NO_VERSION);
  }

  /** Whether the record is older than an accepted loss, which may include its later changes. */
  public boolean predates(long loss) {
    return !version.startsWith(loss + "-");
  }

  /** Whether the version was made with this id. */
  public boolean hasId(String id) {
    return version.endsWith("-" + id);
  }

  public List<String> markedNodes() {
    return marks.stream().map(ConfigurationOverride::target).sorted().toList();
  }

  /** Returns the changes after which exactly these nodes are marked. */
  public List<ConfigurationOverride> toReplacement(String newVersion, Collection<String> nodes) {
    List<ConfigurationOverride> changes = new ArrayList<>(toAddition(newVersion, nodes));
    marks.stream()
        .filter(mark -> !nodes.contains(mark.target()))
        .forEach(mark -> changes.add(mark.removal()));
    return changes;
  }

  /** Returns the changes that mark further nodes. */
  public List<ConfigurationOverride> toAddition(String newVersion, Collection<String> nodes) {
    return toChanges(newVersion, nodes, "true");
  }

  /** Returns the changes that mark nodes which have no mark, for the time without management. */
  public List<ConfigurationOverride> toPause(String newVersion, Collection<String> nodes) {
    return toChanges(newVersion, nodes, IneligibilityAttribute.UNMANAGED);
  }

  /** Returns the changes that remove a node's mark, and leave the version. */
  public List<ConfigurationOverride> toRemovalOfMark(String node) {
    return marks.stream()
        .filter(mark -> mark.target().equals(node))
        .map(ConfigurationOverride::removal)
        .toList();
  }

  /** Returns the changes that void the record: they mark all nodes. The version comes first. */
  public List<ConfigurationOverride> toVoiding(String newVersion, Configuration configuration) {
    List<String> nodes = configuration.nodes().stream().map(NodeConfig::name).toList();
    return toChanges(newVersion, nodes, IneligibilityAttribute.VOID);
  }

  /** Returns the changes that remove the version and all marks. */
  public List<ConfigurationOverride> toDeletion() {
    return Stream.concat(Stream.of(versionOverride(primitive, null)), marks.stream())
        .map(ConfigurationOverride::removal)
        .toList();
  }

  private List<ConfigurationOverride> toChanges(
      String newVersion, Collection<String> nodes, String value) {
    String attribute = IneligibilityAttribute.of(primitive);
    return Stream.concat(
            Stream.of(versionOverride(primitive, newVersion)),
            nodes.stream()
                .map(
                    node -> new ConfigurationOverride(Kind.NODE_ATTRIBUTE, node, attribute, value)))
        .toList();
  }

  private static ConfigurationOverride versionOverride(String primitive, @Nullable String version) {
    return new ConfigurationOverride(Kind.CLUSTER_OPTION, "", PREFIX + primitive, version);
  }

  /** Describes the override of a version in one line. */
  static String describeVersion(ConfigurationOverride version) {
    return "%s has %s record of the nodes that are eligible for promotion"
        .formatted(primitiveOf(version), version.value() == null ? "no" : "a");
  }

  /** Describes the record as an event; empty if only its version differs from an earlier one. */
  Optional<String> describeChangeFrom(EligibilityRecord earlier) {
    String description = describe();
    return description.equals(earlier.describe()) ? Optional.empty() : Optional.of(description);
  }

  private String describe() {
    if (!exists()) {
      return describeVersion(versionOverride(primitive, null));
    }
    if (marks.isEmpty()) {
      return "every node is eligible for the promotion of " + primitive;
    }
    return marks.stream().allMatch(mark -> IneligibilityAttribute.VOID.equals(mark.value()))
        ? "the record of %s is void, so no node is eligible for its promotion".formatted(primitive)
        : "%s not eligible for the promotion of %s"
            .formatted(ProblemText.namesWith(markedNodes(), "is", "are"), primitive);
  }

  /** Tells an operator that the record was voided, and what to do. */
  public String explainVoiding() {
    return """
    The record of the nodes that are eligible for the promotion of %1$s may be outdated, so it \
    was voided. A primary that still runs renews it. Otherwise the servers compare their data, \
    once all of them run
    hint: if %1$s has no primary and a server cannot return, find the node with the latest \
    data, and run `drover resource accept-data %1$s NODE`\
    """
        .formatted(primitive);
  }
}
