package dev.drover.daemon.simulation.days;

import dev.drover.cli.starter.CommandResult;
import dev.drover.cli.starter.ValidatorOptions;
import dev.drover.daemon.simulation.GivenFile;
import dev.drover.format.InputException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The cluster files that {@code drover config init} writes for two nodes. */
enum StarterFile {
  ICON("icon" + ValidatorOptions.ICON + Options.DEVICES),
  COMETBFT("cometbft" + ValidatorOptions.COMETBFT + Options.ADDRESS + Options.DEVICES),
  ETHEREUM("ethereum" + ValidatorOptions.ETHEREUM + Options.DEVICES),
  POSTGRESQL("postgresql --major-version 15" + Options.ADDRESS + Options.DEVICES),
  PROXY("proxy" + Options.ADDRESS + Options.CHECK + Options.DEVICES),
  UNFENCED_PROXY("proxy" + Options.ADDRESS + Options.CHECK),
  SERVICE("service --unit gitea" + Options.ADDRESS + Options.CHECK + Options.DEVICES);

  private static final class Options {
    static final String ADDRESS = " --address 192.0.2.10/24";
    static final String CHECK = " --check-url http://127.0.0.1:8080/up";
    static final String DEVICES =
        " --fence node1=fence_ipmilan,ip=192.0.2.201 --fence node2=fence_ipmilan,ip=192.0.2.202";
  }

  private final String arguments;

  StarterFile(String arguments) {
    this.arguments = arguments;
  }

  GivenFile writeTo(Path folder) throws IOException, InputException {
    // This machine may have only some of the agents.
    CommandResult.run(
            "config init " + arguments + " --node node1,node2 --force --output-dir", folder)
        .expect(0);
    return ShippedCluster.README.file().withText(Files.readString(folder.resolve("cluster.yaml")));
  }
}
