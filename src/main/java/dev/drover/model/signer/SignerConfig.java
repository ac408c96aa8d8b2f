package dev.drover.model.signer;

import dev.drover.model.AgentId;
import dev.drover.model.CompoundDuration;
import dev.drover.model.DurationParser;
import dev.drover.model.ResourceKind;
import dev.drover.model.Role;
import dev.drover.model.config.BlockTimeFormat;
import dev.drover.model.config.CheckConfig;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.ContainerConfig;
import dev.drover.model.config.ResourceConfig;
import dev.drover.model.config.SettingSet;
import dev.drover.model.config.SignerOptions;
import dev.drover.model.fact.ValueParser;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A primitive with a handover: it signs on a node only after that node has a block that is newer
 * than all it may have signed elsewhere.
 *
 * @param resource the name of the primitive
 * @param role the role in which it signs: promoted in a promotable clone, otherwise started
 * @param marginMs the margin in milliseconds; 0 if the option is invalid, so that no block counts
 * @param attribute the node attribute with the time of a node's newest block
 * @param followers the primitives whose checks set that attribute, which may include the signer
 * @param key what the options say about the validator's key
 * @param hasRemoteSigner whether the options state that a remote signer keeps the record
 * @param watermarkProgram the program that writes the watermark before a start; may be empty
 * @param dataDirectory the directory of the chain's database on each node; may be empty
 */
public record SignerConfig(
    String resource,
    Role role,
    long marginMs,
    String attribute,
    List<String> followers,
    ValidatorKey key,
    boolean hasRemoteSigner,
    String watermarkProgram,
    String dataDirectory) {

  /** The resource option that turns the handover on. */
  public static final String MARGIN = SignerOptions.HANDOVER_MARGIN;

  /** The resource option that names the attribute, if the cluster follows several chains. */
  public static final String ATTRIBUTE = "x-drover-handover-attribute";

  /** The greatest valid margin. */
  private static final Duration MAX_MARGIN = Duration.ofDays(1);

  /** Returns all signers. A condition on their options counts as true, because a gap is unsafe. */
  public static List<SignerConfig> in(Configuration configuration) {
    boolean isUsed =
        hasMargin(configuration.resourceDefaults())
            || configuration.allResources().anyMatch(resource -> hasMargin(resource.meta()));
    if (!isUsed) {
      return List.of();
    }
    Map<String, String> defaults = SettingSet.combine(configuration.resourceDefaults());
    return configuration.resources().stream()
        .flatMap(outermost -> in(outermost, defaults, roleIn(outermost, defaults), configuration))
        .toList();
  }

  private static Stream<SignerConfig> in(
      ResourceConfig resource,
      Map<String, String> inherited,
      Role role,
      Configuration configuration) {
    Map<String, String> options = optionsOf(resource, inherited);
    AgentId agent = resource.agent();
    if (agent == null) {
      return resource.members().stream()
          .flatMap(member -> in(member, options, role, configuration));
    }
    String margin = options.getOrDefault(MARGIN, "");
    if (margin.isEmpty() || agent.isFenceDevice() || agent.isRemoteConnection()) {
      return Stream.empty();
    }
    String attribute =
        options.getOrDefault(
            ATTRIBUTE, blockTimeAttributes(resource).findFirst().orElse(CheckConfig.BLOCK_TIME));
    List<String> followers =
        configuration
            .allResources()
            .filter(each -> blockTimeAttributes(each).anyMatch(attribute::equals))
            .map(ResourceConfig::id)
            .toList();
    return Stream.of(
        new SignerConfig(
            resource.id(),
            role,
            parseMargin(margin),
            attribute,
            followers,
            ValidatorKey.in(options),
            ValueParser.isTrue(options.getOrDefault(SignerOptions.REMOTE_SIGNER, "")),
            options.getOrDefault(SignerOptions.WATERMARK_PROGRAM, ""),
            options.getOrDefault(SignerOptions.DATA_DIRECTORY, "")));
  }

  /** Returns the role in which a primitive would sign, with or without a handover. */
  public static Role roleOf(String primitive, Configuration configuration) {
    Map<String, String> defaults = SettingSet.combine(configuration.resourceDefaults());
    return configuration.resources().stream()
        .filter(outermost -> contains(outermost, primitive))
        .map(outermost -> roleIn(outermost, defaults))
        .findFirst()
        .orElse(Role.STARTED);
  }

  private static boolean contains(ResourceConfig resource, String name) {
    return resource.id().equals(name)
        || resource.members().stream().anyMatch(member -> contains(member, name));
  }

  /** Whether a primitive follows the chain without the key when it has just started. */
  public boolean startsAsFollower(String primitive) {
    return followers.contains(primitive) && (role == Role.PROMOTED || !primitive.equals(resource));
  }

  /** Whether other settings are those of this signer, and name the same data directory. */
  public boolean hasSameDatabaseAs(SignerConfig other) {
    return resource.equals(other.resource) && dataDirectory.equals(other.dataDirectory);
  }

  /** Returns the checks that report this signer's block times. */
  public List<CheckConfig> checksIn(Configuration configuration) {
    return configuration
        .allResources()
        .flatMap(resource -> CheckConfig.in(SettingSet.combine(resource.meta())).stream())
        .filter(check -> check.readsBlockTime() && attribute.equals(check.attribute()))
        .toList();
  }

  /** Returns the chain that the first of those checks reads. */
  public Optional<BlockTimeFormat> chainIn(Configuration configuration) {
    return checksIn(configuration).stream()
        .flatMap(check -> check.blockTimeFormat().stream())
        .findFirst();
  }

  private static boolean hasMargin(List<SettingSet> sets) {
    return sets.stream().anyMatch(set -> set.values().containsKey(MARGIN));
  }

  private static Map<String, String> optionsOf(
      ResourceConfig resource, Map<String, String> inherited) {
    Map<String, String> options = new HashMap<>(inherited);
    options.putAll(SettingSet.combine(resource.meta()));
    return options;
  }

  private static Role roleIn(ResourceConfig outermost, Map<String, String> defaults) {
    ContainerConfig bundle = outermost.container();
    boolean isPromotableClone =
        outermost.kind() == ResourceKind.CLONE
            && ValueParser.isTrue(optionsOf(outermost, defaults).getOrDefault("promotable", ""));
    return isPromotableClone || (bundle != null && bundle.promotedMax() > 0)
        ? Role.PROMOTED
        : Role.STARTED;
  }

  static Stream<String> blockTimeAttributes(ResourceConfig resource) {
    return CheckConfig.in(SettingSet.combine(resource.meta())).stream()
        .filter(CheckConfig::readsBlockTime)
        .flatMap(check -> Stream.ofNullable(check.attribute()));
  }

  private static long parseMargin(String text) {
    long millis = DurationParser.parseMillisOrZero(CompoundDuration.simplify(text));
    return millis > 0 && millis <= MAX_MARGIN.toMillis() ? millis : 0;
  }
}
