package dev.drover.model.signer;

import dev.drover.model.AgentId;
import dev.drover.model.ResourceKind;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.ContainerConfig;
import dev.drover.model.config.ResourceConfig;
import dev.drover.model.config.SettingSet;
import dev.drover.model.config.SignerOptions;
import dev.drover.model.fact.AgentTrait;
import dev.drover.model.fact.ConfiguredAgent;
import dev.drover.model.fact.SignerSetup;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the signers of a configuration, with or without a handover, and their protections. */
public final class SignerSetups {
  private static final Pattern SIGNER_WORD =
      Pattern.compile(
          "(?<![a-z])(validator|signer|peer|goloop|cometbft|tendermint|cosmovisor|tmkms)(service)?(?![a-z])");
  private static final Pattern COMPANION_WORD =
      Pattern.compile("exporter|metrics|monitor|proxy|follower|citizen|\\.mount");

  private static final List<String> SIGNER_OPTIONS =
      List.of(
          SignerOptions.OTHER_SIGNER_EXIT_CODES,
          SignerOptions.DATA_DIRECTORY,
          SignerOptions.REMOTE_SIGNER,
          SignerOptions.WATERMARK_PROGRAM,
          ValidatorKey.ADDRESS);

  private SignerSetups() {}

  /** Returns one fact for each signer. */
  public static List<SignerSetup> in(Configuration configuration) {
    List<SignerSetup> setups = new ArrayList<>();
    Set<String> clients = new HashSet<>();
    for (SignerConfig signer : SignerConfig.in(configuration)) {
      setups.add(describe(signer, configuration));
      clients.add(signer.resource());
      clients.addAll(signer.followers());
    }
    Map<String, String> defaults = SettingSet.combine(configuration.resourceDefaults());
    Set<String> avoided = findAvoidedByFollowers(configuration);
    for (ResourceConfig outermost : configuration.resources()) {
      if (!runsSeveralTimes(outermost, optionsOf(outermost, defaults))
          && outermost.selfAndDescendants().noneMatch(each -> clients.contains(each.id()))) {
        findLikelySigners(outermost, defaults, avoided)
            .map(SignerSetup::withoutHandover)
            .forEach(setups::add);
      }
    }
    return setups;
  }

  private static SignerSetup describe(SignerConfig signer, Configuration configuration) {
    return new SignerSetup(
        signer.resource(),
        true,
        signer.chainIn(configuration).map(each -> each.name().toLowerCase(Locale.ROOT)).orElse(""),
        signer.followers().stream().anyMatch(follower -> !follower.equals(signer.resource())),
        signer.hasRemoteSigner(),
        !signer.key().address().isEmpty(),
        !signer.key().followerFile().isEmpty(),
        signer.watermarkProgram(),
        signer.dataDirectory());
  }

  /** A service that should be active on several nodes at once cannot be a signer. */
  private static boolean runsSeveralTimes(ResourceConfig outermost, Map<String, String> options) {
    ContainerConfig bundle = outermost.container();
    if (bundle != null) {
      return bundle.promotedMax() == 0 && bundle.replicas() > 1;
    }
    return outermost.kind() == ResourceKind.CLONE
        && !ResourceConfig.isPromotable(options)
        && !List.of("0", "1").contains(options.getOrDefault("clone-max", ""));
  }

  /** Returns the clients of a chain from which another such client must keep away. */
  private static Set<String> findAvoidedByFollowers(Configuration configuration) {
    return configuration.colocations().stream()
        .filter(colocation -> colocation.score().isMinusInfinity())
        .filter(
            colocation -> clientsIn(colocation.dependent(), configuration).findAny().isPresent())
        .flatMap(colocation -> clientsIn(colocation.primary(), configuration))
        .collect(Collectors.toSet());
  }

  private static Stream<String> clientsIn(@Nullable String resource, Configuration configuration) {
    return Stream.ofNullable(resource)
        .flatMap(name -> configuration.findResource(name).stream())
        .flatMap(ResourceConfig::selfAndDescendants)
        .filter(each -> SignerConfig.blockTimeAttributes(each).findAny().isPresent())
        .map(ResourceConfig::id);
  }

  private static Stream<String> findLikelySigners(
      ResourceConfig resource, Map<String, String> inherited, Set<String> avoided) {
    Map<String, String> options = optionsOf(resource, inherited);
    AgentId agent = resource.agent();
    if (agent == null) {
      return resource.members().stream()
          .flatMap(member -> findLikelySigners(member, options, avoided));
    }
    String words = (resource.id() + " " + agent.type()).toLowerCase(Locale.ROOT);
    boolean looksLikeSigner =
        SIGNER_OPTIONS.stream().anyMatch(options::containsKey)
            || avoided.contains(resource.id())
            || (SIGNER_WORD.matcher(words).find() && !COMPANION_WORD.matcher(words).find());
    return looksLikeSigner && canSign(resource.id(), agent)
        ? Stream.of(resource.id())
        : Stream.empty();
  }

  private static boolean canSign(String resource, AgentId agent) {
    var known = new ConfiguredAgent(resource, agent.toString(), agent.type(), Map.of());
    return !agent.isFenceDevice()
        && !agent.isRemoteConnection()
        && !known.isAddress()
        && !known.reportsHealth()
        && !known.has(AgentTrait.FILE_SYSTEM);
  }

  private static Map<String, String> optionsOf(
      ResourceConfig resource, Map<String, String> inherited) {
    Map<String, String> options = new HashMap<>(inherited);
    options.putAll(SettingSet.combine(resource.meta()));
    return options;
  }
}
