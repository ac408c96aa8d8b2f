package dev.drover.cli.starter;

import dev.drover.model.signer.KeyFormat;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Writes the starter for a validator that changes places with a follower. */
abstract class ValidatorStarterCommand extends StarterCommand {
  private static final String DATA_DIRECTORY = "--data-directory";

  @Option(
      names = "--unit",
      paramLabel = "NAME",
      description =
          "The systemd service that signs (default: validator), or a Compose project as compose:DIRECTORY. compose:NAME means /srv/NAME.")
  private String unitName = "validator";

  @Option(
      names = "--follower-unit",
      paramLabel = "NAME",
      description =
          "The same client without the key, which uses the validator's chain database and port (default: follower). It can be a Compose project too.")
  private String followerName = "follower";

  @Option(
      names = FloatingAddress.OPTION,
      paramLabel = FloatingAddress.LABEL,
      description = "An address that moves with the validator, if it needs one.")
  private @Nullable String address;

  @Option(
      names = DATA_DIRECTORY,
      required = true,
      paramLabel = "DIR",
      description =
          "The directory of the database that both clients use, by its path on the nodes: goloop's --node_dir, or the directory that contains CometBFT's blockstore.db.")
  private String dataDirectory = "";

  @Mixin private AddressOptions addressOptions = new AddressOptions();

  @Mixin private ValidatorKeyOptions keyOptions = new ValidatorKeyOptions();

  /** Implements {@code drover config init icon}. */
  @Command(
      name = "icon",
      description = "Write a starter for a validator of ICON.",
      footer =
          "  drover config init icon --output-dir ./icon --data-directory /var/lib/goloop"
              + " --validator-address hx2f48b49ca5e8990fddea4d901dc22cd993322ee8 --follower-key-file /etc/goloop/follower.json"
              + EXAMPLE_PAIR)
  static final class Icon extends ValidatorStarterCommand {
    @Option(
        names = "--rpc-port",
        paramLabel = "PORT",
        description = "The port of the client's API on 127.0.0.1 (default: 9000).")
    private int port = 9000;

    @Override
    Starter createStarter(StarterNames names) {
      return createFor(
          names, "icon", KeyFormat.ICON, OptionValues.localUrl("--rpc-port", port, "/api/v3"));
    }
  }

  /** Implements {@code drover config init cometbft}. */
  @Command(
      name = "cometbft",
      description = "Write a starter for a validator of a CometBFT chain.",
      footer =
          "  drover config init cometbft --output-dir ./cometbft --data-directory /var/lib/cometbft/data --remote-signer"
              + EXAMPLE_PAIR)
  static final class CometBft extends ValidatorStarterCommand {
    @Option(
        names = "--rpc-port",
        paramLabel = "PORT",
        description = "The port of the client's API on 127.0.0.1 (default: 26657).")
    private int port = 26_657;

    @Override
    Starter createStarter(StarterNames names) {
      return createFor(
          names,
          "cometbft",
          KeyFormat.COMETBFT,
          OptionValues.localUrl("--rpc-port", port, "/status"));
    }
  }

  @Override
  final String usualName() {
    return "validator";
  }

  final Starter createFor(StarterNames names, String chain, KeyFormat keyFormat, String blockUrl) {
    TemplateValues values = new TemplateValues().put("chain", chain).put("block-url", blockUrl);
    ClientRoles roles = new ClientRoles(values);
    roles.add("--unit", unitName, "");
    roles.add("--follower-unit", followerName, "follower-");
    keyOptions.addTo(values, keyFormat);
    values.put("data-directory", OptionValues.absolutePath(DATA_DIRECTORY, dataDirectory));
    List<String> preparations = new ArrayList<>();
    preparations.add(keyOptions.describePreparation());
    preparations.addAll(roles.describePreparations());
    preparations.addAll(addressOptions.addTo(values, names, address));
    String validator = names.main(usualName());
    String service = address == null ? validator : names.part("signer");
    String follower = names.part("follower");
    values
        .put("validator", validator)
        .put("single", service)
        .put("follower", follower)
        .put("block-attribute", names.isNamed() ? names.part("block-time") : null);
    ServiceLayout layout = new ServiceLayout(service, List.of(service, follower), null);
    return new Starter("validator", "validator", layout, values, preparations);
  }
}
