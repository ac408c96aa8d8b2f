package dev.drover.cli.configuration;

import dev.drover.change.ClusterStore;
import dev.drover.change.ConfigurationChange;
import dev.drover.cli.common.CommandSender;
import dev.drover.cli.common.CommandWithSubcommands;
import dev.drover.cli.common.NodeName;
import dev.drover.cli.common.OutputOption;
import dev.drover.cli.common.SiteOption;
import dev.drover.cli.common.UsageException;
import dev.drover.format.InputException;
import dev.drover.format.yaml.ProblemCollector;
import dev.drover.format.yaml.YamlNode;
import dev.drover.format.yaml.YamlNodes;
import dev.drover.format.yaml.YamlTreeReader;
import dev.drover.model.CompoundDuration;
import dev.drover.model.DurationParser;
import dev.drover.model.config.Secrets;
import dev.drover.protocol.OperatorRequest.ListAttributes;
import dev.drover.protocol.OperatorRequest.OverrideConfiguration;
import dev.drover.protocol.OperatorRequest.SetAttribute;
import dev.drover.protocol.OperatorRequest.ShowAttributes;
import dev.drover.state.ConfigurationOverride;
import dev.drover.state.ConfigurationOverride.Kind;
import java.io.IOException;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Implements {@code drover attribute}, which shows and changes node attributes. */
@Command(name = "attribute", description = "Show or set node attributes in a running cluster.")
public final class AttributeCommand extends CommandWithSubcommands {

  @Command(
      name = "set",
      description = "Override an attribute of a node. `drover node attribute` configures one.",
      footer = {
        "  drover attribute set node1 rack r1",
        "  drover attribute set --transient --dampening 1s node1 ping 100"
      })
  int set(
      @Mixin SiteOption site,
      @Option(names = "--transient", description = "Remove the attribute when the node restarts.")
          boolean isTransient,
      @Option(
              names = "--dampening",
              paramLabel = "TIME",
              defaultValue = "0",
              description =
                  "Wait for this time, such as `5s`, and apply all changes of the attribute together. At most 30s, and only with --transient.")
          String dampening,
      @Mixin NodeName node,
      @Parameters(index = "1", paramLabel = "NAME", description = "The name of the attribute.")
          String name,
      @Parameters(index = "2", paramLabel = "VALUE", description = "The value of the attribute.")
          String value)
      throws IOException, InputException {
    return changeAttribute(site, isTransient, dampening, node.get(), name, value);
  }

  @Command(
      name = "unset",
      description = "Remove an attribute of a node.",
      footer = "  drover attribute unset node1 rack")
  int unset(
      @Mixin SiteOption site,
      @Option(
              names = "--transient",
              description = "Remove the attribute that was set with --transient.")
          boolean isTransient,
      @Option(
              names = "--dampening",
              paramLabel = "TIME",
              defaultValue = "0",
              description = "As for `drover attribute set`.")
          String dampening,
      @Mixin NodeName node,
      @Parameters(index = "1", paramLabel = "NAME", description = "The name of the attribute.")
          String name)
      throws IOException, InputException {
    return changeAttribute(site, isTransient, dampening, node.get(), name, null);
  }

  @Command(
      name = "show",
      description = "Print the attributes of a node.",
      footer = "  drover attribute show node1")
  int show(@Mixin SiteOption site, @Mixin OutputOption output, @Mixin NodeName node)
      throws IOException, InputException {
    var request = output.isJson() ? new ListAttributes(node.get()) : new ShowAttributes(node.get());
    return site.createSender().sendAndPrint(request);
  }

  private int changeAttribute(
      SiteOption site,
      boolean isTransient,
      String dampening,
      String node,
      String name,
      @Nullable String value)
      throws IOException, InputException {
    long dampeningMs =
        DurationParser.parseMillis(CompoundDuration.simplify(dampening))
            .orElseThrow(() ->
                new UsageException("found `" + dampening + "`, expected a time such as `5s`"));
    if (!isTransient && dampeningMs > 0) {
      throw new UsageException("`--dampening` requires `--transient`");
    }
    if (isTransient) {
      return site.createSender()
          .sendAction(new SetAttribute(node, name, value, Duration.ofMillis(dampeningMs)));
    }
    var override = new ConfigurationOverride(Kind.NODE_ATTRIBUTE, node, name, value);
    CommandSender sender = site.createSender();
    try (ClusterStore store = sender.client().openStore(false)) {
      store.read();
      // The list of overrides has no values, because they may be secret.
      if (value != null
          && store.overrides().stream().anyMatch(override::hasSameSubject)
          && !value.equals(Secrets.MASK)
          && value.equals(findPermanentValue(store, node, name))) {
        store.requireCurrent();
        return sender.print(ConfigurationChange.UNCHANGED);
      }
      return sender.print(
          ClusterStore.describeChange(store.request(new OverrideConfiguration(override))));
    }
  }

  /** Returns the value that the cluster has, or a mask if that is secret. */
  private static @Nullable String findPermanentValue(ClusterStore store, String node, String name)
      throws IOException, InputException {
    YamlNode attributes =
        YamlTreeReader.parse(
            store.send(new ListAttributes(node)), new ProblemCollector("the attributes"));
    YamlNode permanent = YamlNodes.get(YamlNodes.asMap(attributes), "permanent");
    return YamlNodes.getText(YamlNodes.asMap(permanent), name);
  }
}
