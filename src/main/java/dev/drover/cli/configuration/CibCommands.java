package dev.drover.cli.configuration;

import dev.drover.change.CibPush;
import dev.drover.change.FileStore;
import dev.drover.cli.common.ExitCode;
import dev.drover.cli.common.UsageException;
import dev.drover.format.DurableFiles;
import dev.drover.format.InputException;
import dev.drover.format.PrivateFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The commands that let scripts for {@code pcs} read and replace the configuration as a CIB. */
public final class CibCommands {
  private CibCommands() {}

  /** Implements {@code drover cluster cib}. */
  @Command(
      name = "cib",
      description =
          "Print the configuration as a CIB, or save it for commands with `-f`. It contains neither the status nor overrides such as standby.",
      footer = "  drover cluster cib saved.xml")
  public static final class SaveCommand implements Callable<Integer> {
    @Mixin private SourceOptions source = new SourceOptions();

    @Option(names = "--config", description = "Only the configuration, which is the default.")
    boolean isOnlyConfiguration;

    @Parameters(
        arity = "0..1",
        paramLabel = "FILE",
        description = "The file to write (default: standard output). Only its owner can read it.")
    private @Nullable Path file;

    @Spec private CommandSpec spec;

    @Override
    public Integer call() throws IOException, InputException {
      Path target = file;
      if (source.isJson()) {
        throw new UsageException("a CIB is always XML\nhint: omit `--output-as`");
      }
      if (target != null && target.toString().startsWith("scope=")) {
        throw new UsageException(
            "found `%s`, expected a file\nhint: omit `scope`, because Drover prints only the whole CIB"
                .formatted(target));
      }
      String cib = source.read().toCib();
      if (target == null) {
        spec.commandLine().getOut().print(cib);
      } else if (Files.isRegularFile(target)) {
        PrivateFiles.restrict(target);
        DurableFiles.replaceContent(target, cib.getBytes(StandardCharsets.UTF_8));
      } else {
        DurableFiles.createPrivate(target, cib);
      }
      return ExitCode.OK.number();
    }
  }

  /** Implements {@code drover cluster cib-push}. */
  @Command(
      name = "cib-push",
      description =
          "Replace the configuration by a CIB. If the configuration is a cluster file, it stays one, and keeps its comments.",
      footer = "  drover cluster cib-push cluster.xml")
  public static final class PushCommand implements Callable<Integer> {
    private static final String ORIGINAL = "diff-against=";

    @Mixin private ChangeOptions change = new ChangeOptions();

    @Option(names = "--config", description = "Only the configuration, which is the default.")
    boolean isOnlyConfiguration;

    @Parameters(index = "0", paramLabel = "FILE", description = "The CIB.")
    private Path file = Path.of("");

    @Parameters(
        index = "1",
        arity = "0..1",
        paramLabel = "diff-against=FILE",
        description =
            "Apply only the differences from this CIB, and keep what others have changed meanwhile.")
    private @Nullable String word;

    @Spec private CommandSpec spec;

    @Override
    public Integer call() throws IOException, InputException {
      String given = "scope=configuration".equals(word) ? null : word;
      if (given != null && !given.startsWith(ORIGINAL)) {
        throw new UsageException(
            "found `%s`, expected `diff-against=FILE`, which applies only what you have changed"
                .formatted(given));
      }
      CibPush push =
          new CibPush(
              FileStore.read(file),
              given == null ? null : FileStore.read(Path.of(given.substring(ORIGINAL.length()))));
      return change.replace(push);
    }
  }
}
