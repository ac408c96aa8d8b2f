package dev.drover.cli.configuration;

import dev.drover.cli.common.ExitCode;
import dev.drover.cli.common.FailedCommandException;
import dev.drover.cli.common.Highlighter;
import dev.drover.cli.common.SiteOption;
import dev.drover.cli.configuration.ConfigurationStore.ConfigurationText;
import dev.drover.controller.protocol.ResponseData.ChangePreview;
import dev.drover.format.InputException;
import dev.drover.format.yaml.ClusterFileReader;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Implements {@code drover cluster verify}, which finds mistakes in a configuration. */
@Command(
    name = "verify",
    description =
        "Check the configuration of a running cluster, or a file. Print errors and warnings. The exit code is 65 if there is an error, and 0 if there are only warnings.",
    footerHeading = "%nExample:%n",
    footer = "  drover cluster verify cluster.yaml")
public final class ClusterVerifyCommand implements Callable<Integer> {
  @Mixin private SiteOption site = new SiteOption();

  @Parameters(
      arity = "0..1",
      paramLabel = "FILE",
      description = "A cluster file or a CIB (default: the running cluster).")
  private @Nullable Path file;

  @Spec private CommandSpec spec;

  @Override
  public Integer call() throws IOException, InputException {
    Path selected = file;
    try (ConfigurationStore store =
        selected == null ? new ClusterStore(site.createClient(), false) : new FileStore(selected)) {
      ConfigurationText configuration = store.read();
      List<String> warnings = new ArrayList<>();
      if (selected == null || configuration.isCib()) {
        configuration.readState(mistake -> warnings.add("warning: " + mistake));
      } else {
        ClusterFileReader.read(configuration.text(), configuration.name());
      }
      ChangePreview preview =
          FailedCommandException.requireSuccess(store.preview(configuration)).result().preview();
      if (preview != null) {
        warnings.addAll(preview.warnings());
      }
      PrintWriter out = spec.commandLine().getOut();
      warnings.addAll(PromotedMonitorCheck.findWarnings(configuration.readState().configuration()));
      warnings.forEach(warning -> out.println(Highlighter.DIAGNOSTICS.apply(warning, out)));
      out.println(
          warnings.isEmpty()
              ? "The configuration is valid."
              : "The configuration is valid, with warnings.");
      return ExitCode.OK.number();
    }
  }
}
