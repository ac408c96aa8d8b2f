package dev.drover.cli.starter;

import java.time.Instant;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Implements {@code drover config init ethereum}. */
@Command(
    name = "ethereum",
    description = {
      "Write a starter for a validator of Ethereum.",
      "The default ports are those of Lodestar."
    },
    footer = "  drover config init ethereum --output-dir ./ethereum" + StarterCommand.EXAMPLE_PAIR)
final class EthereumStarterCommand extends StarterCommand {
  private static final long MAINNET_GENESIS = 1_606_824_023;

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

  @Override
  Starter createStarter() {
    ServiceUnit validator = ServiceUnit.parse("--unit", unitName);
    ServiceUnit beacon = ServiceUnit.parse("--beacon-unit", beaconName);
    ServiceUnit execution = ServiceUnit.parse("--execution-unit", executionName);
    List<ServiceUnit> units = List.of(validator, beacon, execution);
    ServiceUnit.requireDistinct(units);
    if (genesisTime <= 0 || genesisTime > Instant.now().getEpochSecond()) {
      throw OptionValues.invalid(
          "--genesis-time", String.valueOf(genesisTime), "a past time in seconds since 1970");
    }
    TemplateValues values =
        new TemplateValues()
            .put("agent", validator.agent())
            .put("beacon-agent", beacon.agent())
            .put("execution-agent", execution.agent())
            .put(
                "block-url",
                OptionValues.localUrl("--beacon-port", beaconPort, "/eth/v1/beacon/headers/head"))
            .put("check-url", OptionValues.localUrl("--metrics-port", metricsPort, "/metrics"))
            .put("genesis-time", String.valueOf(genesisTime));
    // The handover adds seven minutes to each move. A beacon node whose check keeps failing first
    // gets one restart with its startup time of ten minutes, in which the validator is of no use.
    return new Starter(
        "ethereum",
        "validator",
        "validator",
        values,
        List.of(
            "Check that your network has the genesis time "
                + genesisTime
                + ", and epochs of 32 slots of 12 s.",
            "Add the watermark to the unit, because only that prevents surround votes: see "
                + manual("ethereum.md"),
            "Stop every other client that has the keys.",
            ServiceUnit.describeHandingOver(units)),
        "18min");
  }
}
