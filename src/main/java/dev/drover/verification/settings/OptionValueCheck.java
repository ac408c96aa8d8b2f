package dev.drover.verification.settings;

import dev.drover.format.configuration.CheckMistake;
import dev.drover.model.AgentId;
import dev.drover.model.DurationParser;
import dev.drover.model.config.ClientEndpoint;
import dev.drover.model.config.Configuration;
import dev.drover.model.config.SettingSet;
import dev.drover.model.config.SignerOptions;
import dev.drover.model.fact.Finding;
import dev.drover.model.fact.Finding.Severity;
import dev.drover.model.fact.ValueParser;
import dev.drover.model.fact.Voters;
import dev.drover.model.guard.GuardedUnits;
import dev.drover.model.signer.KeyMistake;
import dev.drover.model.signer.OtherSignerCodes;
import dev.drover.model.signer.PathMistake;
import dev.drover.model.signer.SignerConfig;
import dev.drover.model.signer.ValidatorKey;
import dev.drover.verification.settings.SettingPlace.Kind;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds values that a running cluster does not follow, although their option applies. */
final class OptionValueCheck {
  private static final Duration MAX_RECHECK_INTERVAL = Duration.ofMinutes(1);
  private static final Duration MAX_NODE_TIMEOUT = Duration.ofMinutes(10);

  private final Voters voters;
  private final Configuration configuration;

  OptionValueCheck(Voters voters, Configuration configuration) {
    this.configuration = configuration;
    this.voters = voters;
  }

  Optional<Finding> check(PlacedSetting setting) {
    return switch (setting.name()) {
      case "no-quorum-policy" -> checkQuorumPolicy(setting);
      case "cluster-recheck-interval" -> checkRecheckInterval(setting);
      case Configuration.NODE_TIMEOUT -> checkNodeTimeout(setting);
      case "priority" -> checkPriority(setting);
      case "remote-allow-migrate" -> checkGuestMigration(setting);
      case ValidatorKey.ADDRESS, ValidatorKey.FOLLOWER_FILE, SignerOptions.REMOTE_SIGNER ->
          checkKey(setting).or(() -> checkUnconditional(setting));
      case SignerOptions.WATERMARK_PROGRAM, SignerOptions.DATA_DIRECTORY ->
          checkPath(setting).or(() -> checkUnconditional(setting));
      case OtherSignerCodes.OPTION -> checkExitCodes(setting);
      case ClientEndpoint.OPTION -> checkEndpoint(setting).or(() -> checkUnconditional(setting));
      case GuardedUnits.OPTION, SignerConfig.MARGIN, SignerConfig.ATTRIBUTE, "remote-node" ->
          checkUnconditional(setting);
      default -> Optional.empty();
    };
  }

  private Optional<Finding> checkQuorumPolicy(PlacedSetting setting) {
    String policy = setting.value().toLowerCase(Locale.ROOT);
    // The value `ignore` has the finding quorum-ignored.
    if (voters.isPair() && !policy.equals("ignore")) {
      return Optional.of(
          setting.misleads(
              "the members of a pair do not follow `no-quorum-policy` when they lose each other",
              voters.assumed()
                  ? "remove it, or state a witness with `witnesses: [NAME]`"
                  : "remove it, or add a witness"));
    }
    if (policy.equals("fence") || policy.equals("suicide")) {
      return Optional.of(
          setting.misleads(
              "`no-quorum-policy: %s` acts like `stop`, because a running member does not fence itself"
                  .formatted(policy),
              "use `stop`, and let a watchdog reset a node that is cut off; see docs/fencing.md"));
    }
    return Optional.empty();
  }

  private static Optional<Finding> checkRecheckInterval(PlacedSetting setting) {
    return DurationParser.parse(setting.value())
        .filter(interval -> interval.isZero() || interval.compareTo(MAX_RECHECK_INTERVAL) > 0)
        .map(interval ->
            setting
                .hasNoEffect(
                    "a running cluster decides at least once a minute",
                    "remove it, or set at most 1min")
                .withSeverity(Severity.ADVICE));
  }

  private static Optional<Finding> checkNodeTimeout(PlacedSetting setting) {
    return DurationParser.parse(setting.value())
        .filter(timeout -> timeout.compareTo(MAX_NODE_TIMEOUT) > 0)
        .map(timeout ->
            setting.misleads(
                "`node-timeout` exceeds its maximum of 10 minutes", "set at most 10min"));
  }

  private static Optional<Finding> checkPriority(PlacedSetting setting) {
    SettingPlace place = setting.place();
    boolean isOfDevice =
        place.kind() == Kind.RESOURCE_OPTIONS
            && place.agents().anyMatch(AgentId::isFenceDevice)
            && place.agents().allMatch(AgentId::isFenceDevice);
    return isOfDevice && !setting.value().equals("0")
        ? Optional.of(ParameterCheck.ordersNoDevices(setting))
        : Optional.empty();
  }

  private static Optional<Finding> checkGuestMigration(PlacedSetting setting) {
    boolean machineMigrates =
        ValueParser.isTrue(
            SettingSet.combine(setting.place().sets()).getOrDefault("allow-migrate", ""));
    return machineMigrates && ValueParser.isFalse(setting.value())
        ? Optional.of(
            setting.hasNoEffect(
                "in a running cluster the connection migrates with its machine",
                "remove it, or set `allow-migrate: false`"))
        : Optional.empty();
  }

  private Optional<Finding> checkKey(PlacedSetting setting) {
    return signersWith(setting)
        .flatMap(signer -> KeyMistake.find(signer, configuration).stream())
        .filter(mistake -> mistake.option().equals(setting.name()))
        .findFirst()
        .map(mistake -> lacks(setting, mistake.expected()));
  }

  private Optional<Finding> checkPath(PlacedSetting setting) {
    return signersWith(setting)
        .flatMap(signer -> PathMistake.findAll(signer, configuration).stream())
        .filter(mistake -> mistake.option().equals(setting.name()))
        .findFirst()
        .map(mistake -> lacks(setting, mistake.expected()));
  }

  private Stream<SignerConfig> signersWith(PlacedSetting setting) {
    return SignerConfig.in(configuration).stream()
        .filter(signer ->
            setting.place().receivers().anyMatch(each -> each.id().equals(signer.resource())));
  }

  private static Finding lacks(PlacedSetting setting, String expected) {
    return setting.lacksProtection(
        "`%s` needs %s".formatted(setting.name(), expected), "correct that, or remove the option");
  }

  private static Optional<Finding> checkEndpoint(PlacedSetting setting) {
    return CheckMistake.findAll(new ClientEndpoint("", setting.value()).toCheck()).stream()
        .findFirst()
        .map(mistake ->
            setting.misleads(
                "no node can ask at the value of `%s`".formatted(setting.name()),
                "write " + mistake.expected()));
  }

  private static Optional<Finding> checkExitCodes(PlacedSetting setting) {
    return OtherSignerCodes.isValid(setting.value())
        ? Optional.empty()
        : Optional.of(
            setting.lacksProtection(
                "`%s: %s` names something that is no exit code"
                    .formatted(setting.name(), setting.value()),
                "write numbers from 1 to 255, separated by commas"));
  }

  private static Optional<Finding> checkUnconditional(PlacedSetting setting) {
    return setting.set().condition() == null
        ? Optional.empty()
        : Optional.of(
            setting.misleads(
                "the condition of `%s` has no effect, because this option is read as if it were true"
                    .formatted(setting.name()),
                "set the option without a condition"));
  }
}
