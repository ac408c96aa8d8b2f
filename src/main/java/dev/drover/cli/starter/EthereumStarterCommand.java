package dev.drover.cli.starter;

import dev.drover.cli.common.UsageException;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Implements {@code drover config init ethereum}. */
@Command(
    name = "ethereum",
    description = {
      "Write a starter for a validator of Ethereum.",
      "The default ports are those of Lodestar."
    },
    footer =
        "  drover config init ethereum --output-dir ./ethereum --watermark-program /usr/local/bin/write-watermark"
            + StarterCommand.EXAMPLE_PAIR)
final class EthereumStarterCommand extends StarterCommand {
  private static final long MAINNET_GENESIS = 1_606_824_023;
  private static final String WATERMARK = "--watermark-program";
  private static final String REMOTE_SIGNER = "--remote-signer";

  @Option(
      names = "--unit",
      paramLabel = "NAME",
      description = "The systemd service of the validator client (default: validator).")
  private String unitName = "validator";

  @Option(
      names = "--beacon-unit",
      paramLabel = "NAME",
      description = "The service of the beacon node (default: beacon).")
  private String beaconName = "beacon";

  @Option(
      names = "--execution-unit",
      paramLabel = "NAME",
      description = "The service of the execution client (default: execution).")
  private String executionName = "execution";

  @Option(
      names = "--beacon-port",
      paramLabel = "PORT",
      description = "The port of the beacon node's API on 127.0.0.1 (default: 9596).")
  private int beaconPort = 9596;

  @Option(
      names = "--metrics-port",
      paramLabel = "PORT",
      description = "The port of the validator client's metrics on 127.0.0.1 (default: 5064).")
  private int metricsPort = 5064;

  @Option(
      names = "--genesis-time",
      paramLabel = "SECONDS",
      description =
          "The time in the beacon node's /eth/v1/beacon/genesis (default: that of the main network).")
  private long genesisTime = MAINNET_GENESIS;

  @Option(
      names = WATERMARK,
      paramLabel = "PATH",
      description =
          "The program with which the validator's unit writes its watermark before each start. Required without --remote-signer.")
  private @Nullable String watermarkProgram;

  @Option(
      names = REMOTE_SIGNER,
      description =
          "State that a remote signer holds the keys, and keeps one record of signatures for all machines.")
  private boolean hasRemoteSigner;

  @Override
  String usualName() {
    return "validator";
  }

  @Override
  Starter createStarter(StarterNames names) {
    ServiceUnit validator = ServiceUnit.parse("--unit", unitName);
    ServiceUnit beacon = ServiceUnit.parse("--beacon-unit", beaconName);
    ServiceUnit execution = ServiceUnit.parse("--execution-unit", executionName);
    List<ServiceUnit> units = List.of(validator, beacon, execution);
    ServiceUnit.requireDistinct(units);
    if (genesisTime <= 0 || genesisTime > Instant.now().getEpochSecond()) {
      throw OptionValues.invalid(
          "--genesis-time", String.valueOf(genesisTime), "a past time in seconds since 1970");
    }
    String service = names.main(usualName());
    String followers = names.part("followers");
    TemplateValues values =
        new TemplateValues()
            .put("validator", service)
            .put("single", service)
            .put("followers", followers)
            .put("follower", names.part("follower"))
            .put("execution", names.part("execution"))
            .put("beacon", names.part("beacon"))
            .put("block-attribute", names.isNamed() ? names.part("block-time") : null)
            .put("agent", validator.agent())
            .put("beacon-agent", beacon.agent())
            .put("execution-agent", execution.agent())
            .put(
                "block-url",
                OptionValues.localUrl("--beacon-port", beaconPort, "/eth/v1/beacon/headers/head"))
            .put("check-url", OptionValues.localUrl("--metrics-port", metricsPort, "/metrics"))
            .put("genesis-time", String.valueOf(genesisTime));
    addProtection(values);
    // The handover adds seven minutes to each move. A beacon node whose check keeps failing first
    // gets one restart with its startup time of ten minutes, in which the validator is of no use.
    return new Starter(
        "ethereum",
        "validator",
        new ServiceLayout(service, List.of(service, followers), null),
        values,
        List.of(
            "Check that your network has the genesis time "
                + genesisTime
                + ", and epochs of 32 slots of 12 s.",
            describeProtection(),
            "Stop every other client that has the keys.",
            ServiceUnit.describeHandingOver(units)),
        "18min");
  }

  private void addProtection(TemplateValues values) {
    if (watermarkProgram != null) {
      values.put("watermark-program", OptionValues.absolutePath(WATERMARK, watermarkProgram));
    } else if (!hasRemoteSigner) {
      throw new UsageException(
          "found no `%s`, expected the program that writes the watermark, which prevents surround votes; see %s%nhint: if a remote signer keeps the record of signatures, use `%s` instead"
              .formatted(WATERMARK, manual("ethereum.md"), REMOTE_SIGNER));
    }
    if (hasRemoteSigner) {
      values.setFlag("remote-signer");
    }
  }

  private String describeProtection() {
    return watermarkProgram == null
        ? "Let both machines use the same remote signer."
        : "On every node, let the unit run %s and import its watermark, or the file is rejected: see %s"
            .formatted(watermarkProgram, manual("ethereum.md"));
  }
}
