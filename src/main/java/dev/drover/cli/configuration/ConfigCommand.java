package dev.drover.cli.configuration;

import dev.drover.change.ConfigurationCheckpoints;
import dev.drover.change.ConfigurationCheckpoints.Checkpoint;
import dev.drover.change.ConfigurationStore.ConfigurationText;
import dev.drover.change.FileApplication;
import dev.drover.change.ShownConfiguration;
import dev.drover.cli.common.CommandSender;
import dev.drover.cli.common.CommandWithSubcommands;
import dev.drover.cli.common.Diagnostics;
import dev.drover.cli.common.ExitCode;
import dev.drover.cli.common.OutputOption;
import dev.drover.cli.common.SiteOption;
import dev.drover.cli.common.UsageException;
import dev.drover.cli.starter.ConfigInitCommand;
import dev.drover.client.CommandClient.CommandSession;
import dev.drover.format.InputException;
import dev.drover.format.InputFile;
import dev.drover.format.report.JsonObjectWriter;
import dev.drover.format.yaml.ClusterFileComparison.Difference;
import dev.drover.format.yaml.ProblemCollector;
import dev.drover.format.yaml.YamlTreeReader;
import dev.drover.loading.SimulationInput;
import dev.drover.protocol.OperatorRequest.ShowConfiguration;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Implements {@code drover config}, which shows and applies the cluster configuration. */
@Command(
    name = "config",
    description = "Show, apply, compare or convert the configuration.",
    subcommands = {ConfigInitCommand.class, ConfigConvertCommand.class})
public final class ConfigCommand extends CommandWithSubcommands {
  private static final DateTimeFormatter TIME =
      DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss", Locale.ROOT)
          .withZone(ZoneId.systemDefault());

  @Command(
      name = "show",
      description = "Print the configuration file that was applied last.",
      footer = "  drover config show --mark >cluster.yaml")
  int show(
      @Mixin SiteOption site,
      @Option(
              names = "--mark",
              description =
                  "Add a comment that identifies this version, so that `config apply` can detect concurrent changes.")
          boolean isMarked)
      throws IOException, InputException {
    CommandSender sender = site.createSender();
    if (!isMarked) {
      return sender.sendAndPrint(new ShowConfiguration(true));
    }
    try (CommandSession session = sender.openSession()) {
      ShownConfiguration present = ShownConfiguration.read(session);
      checkpoints(site).save(present);
      return sender.print(ShownConfiguration.withMark(present.text(), present.mark()));
    }
  }

  private static ConfigurationCheckpoints checkpoints(SiteOption site) throws InputException {
    return ConfigurationCheckpoints.of(site.readOperatorSite().cluster(), System.getenv());
  }

  @Command(
      name = "apply",
      description = {
        "Apply a cluster file or a CIB to a running cluster.",
        "The changes and their effect are printed. The command fails if the configuration changes concurrently."
      },
      footer = {
        "  drover config apply --dry-run cluster.yaml",
        "  drover config apply cluster.yaml"
      })
  int apply(
      @Mixin SiteOption site,
      @Mixin ApplyOptions options,
      @Option(
              names = "--expect",
              paramLabel = "INDEX",
              description =
                  "Fail unless the configuration has this index (default: its current index).")
          @Nullable Long expectedIndex,
      @Option(
              names = "--merge",
              description =
                  "If others have changed the configuration since `config show --mark` printed the file, apply only your changes.")
          boolean isMerged,
      @Parameters(
              paramLabel = "FILE",
              description = "A cluster file or a CIB; `-` for standard input.")
          Path file)
      throws IOException, InputException {
    return options.apply(site, new FileApplication(read(file), isMerged, expectedIndex), file);
  }

  /** Reads a file once, because it may be a pipe, and checks that it is a valid configuration. */
  private ConfigurationText read(Path path) throws IOException, InputException {
    String name = path.toString();
    if (name.matches(".*\\.(bz2|gz)")) {
      throw new UsageException(
          "found a compressed file `%s`, expected an uncompressed one\nhint: decompress it with `bunzip2` or `gunzip` first"
              .formatted(name));
    }
    String text;
    try (InputFile file = InputFile.open(path)) {
      text = YamlTreeReader.load(file.content(), new ProblemCollector(name));
    }
    var content = new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8));
    SimulationInput input =
        SimulationInput.read(new InputFile(name, content, InputFile.isXml(text)));
    if (!(input instanceof SimulationInput.ClusterInput)) {
      throw new UsageException(
          "found a scenario in `" + name + "`, expected a cluster file or a CIB");
    }
    PrintWriter err = spec.commandLine().getErr();
    input.warnings().forEach(warning -> Diagnostics.warning(err, warning.toString()));
    return new ConfigurationText(
        ShownConfiguration.withExtension(path.getFileName().toString(), text), text);
  }

  @Command(
      name = "diff",
      description =
          "Print how a file differs from the configuration of a running cluster: `+` is only in the file, `-` only in the cluster.",
      footer = {"  drover config diff cluster.yaml", "  drover config diff"})
  int diff(
      @Mixin SiteOption site,
      @Mixin OutputOption output,
      @Option(names = "--exit-code", description = "Exit with 1 if there is a difference.")
          boolean isCheck,
      @Parameters(
              arity = "0..1",
              paramLabel = "FILE",
              description =
                  "A cluster file or a CIB. Without it, print what has changed since the last checkpoint.")
          @Nullable Path file)
      throws IOException, InputException {
    CommandSender sender = site.createSender();
    ShownConfiguration present;
    try (CommandSession session = sender.openSession()) {
      present = ShownConfiguration.read(session);
    }
    List<Checkpoint> checkpoints = file == null ? checkpoints(site).list() : List.of();
    if (file == null && checkpoints.isEmpty() && !output.isJson()) {
      return sender.print("There is no checkpoint.");
    }
    ShownConfiguration before = checkpoints.isEmpty() ? present : checkpoints.get(0).read();
    var after = file == null ? present : new ShownConfiguration(0, read(file).text());
    List<Difference> differences = before.differences(after, sender::send);
    if (output.isJson()) {
      sender.print(
          JsonObjectWriter.toDocument(
              ResultPrinter.FORMAT,
              json -> {
                json.writeBoolean("changed", !differences.isEmpty());
                ResultPrinter.writeDifferences(json, differences);
              }));
    } else {
      String lines = String.join("\n", Difference.lines(differences));
      sender.print(lines.isEmpty() ? "There is no difference." : lines);
    }
    return (isCheck && !differences.isEmpty() ? ExitCode.EXPECTATION_FAILED : ExitCode.OK).number();
  }

  @Command(
      name = "checkpoint",
      description = "List or print earlier configurations. The last ten are kept on this machine.",
      footer = "  drover config checkpoint")
  int checkpoint(
      @Mixin SiteOption site,
      @Parameters(
              arity = "0..1",
              paramLabel = "NAME",
              defaultValue = "list",
              description = "The name of a checkpoint, or `list` (default: ${DEFAULT-VALUE}).")
          String name)
      throws IOException, InputException {
    CommandSender sender = site.createSender();
    if (!name.equals("list")) {
      return sender.print(findCheckpoint(site, name).read().text());
    }
    return sender.print(
        checkpoints(site).list().stream()
            .map(each -> each.name() + "  " + TIME.format(each.savedAt().toInstant()))
            .collect(Collectors.joining("\n")));
  }

  private Checkpoint findCheckpoint(SiteOption site, String name)
      throws IOException, InputException {
    ConfigurationCheckpoints checkpoints = checkpoints(site);
    Optional<Checkpoint> found = checkpoints.find(name);
    if (found.isEmpty()) {
      throw UsageException.unknownWord(
          name,
          "the name of a checkpoint",
          checkpoints.list().stream().map(Checkpoint::name).toList());
    }
    return found.get();
  }

  @Command(
      name = "restore",
      description = "Apply a checkpoint to a running cluster.",
      footer = "  drover config restore 1250")
  int restore(
      @Mixin SiteOption site,
      @Mixin ApplyOptions options,
      @Parameters(
              paramLabel = "NAME",
              description = "The name that `config checkpoint` shows, or only its index.")
          String name)
      throws IOException, InputException {
    ShownConfiguration checkpoint = findCheckpoint(site, name).read();
    ConfigurationText file = new ConfigurationText(checkpoint.fileName(), checkpoint.text());
    return options.apply(site, new FileApplication(file, false, null), null);
  }
}
