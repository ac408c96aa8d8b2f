package dev.drover.cli.archive;

import dev.drover.change.ClusterBackup;
import dev.drover.change.ClusterRestoration;
import dev.drover.cli.common.CommandSender;
import dev.drover.cli.common.SiteOption;
import dev.drover.cli.configuration.ApplyOptions;
import dev.drover.format.InputException;
import dev.drover.format.TextArchive;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Implements {@code drover cluster restore}, which gives a cluster the content of a backup. */
@Command(
    name = "restore",
    description = {
      "Restore the configuration, overrides and rules of a backup to a running cluster.",
      "The cluster may be new. Until all are applied, the cluster is in maintenance mode, so that nothing starts in the wrong place."
    },
    footer = "  drover cluster restore --dry-run validators.tar.gz")
public final class RestoreCommand implements Callable<Integer> {
  @Mixin private SiteOption site = new SiteOption();

  @Mixin private ApplyOptions options = new ApplyOptions();

  @Parameters(paramLabel = "FILE", description = "An archive that `drover cluster backup` created.")
  private Path file = Path.of("");

  @Override
  public Integer call() throws IOException, InputException {
    ClusterBackup saved = ClusterBackup.parse(TextArchive.read(file), file.toString());
    CommandSender sender = site.createSender();
    ClusterBackup backup =
        saved.withAdaptedPolicy(
            problem -> sender.warn("the policy is restored with a correction: " + problem));
    return options.apply(
        site, (store, mode) -> new ClusterRestoration(store, backup, sender::warn).send(mode));
  }
}
