package dev.drover.cli.configuration;

import dev.drover.cli.common.Diagnostics;
import dev.drover.cli.common.ExitCode;
import dev.drover.cli.common.SimulationInput;
import dev.drover.format.InputException;
import dev.drover.format.cib.CibWriter;
import dev.drover.format.yaml.ClusterFileReader;
import dev.drover.format.yaml.ClusterFileWriter;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Implements {@code drover config convert}, which translates between cluster files and CIBs. */
@Command(
    name = "convert",
    description =
        "Print a CIB as a cluster file, without its status, or a cluster file as a CIB. Comments in the result name settings that have no equivalent.",
    footerHeading = "%nExample:%n",
    footer = "  drover config convert cluster.xml >cluster.yaml")
final class ConfigConvertCommand implements Callable<Integer> {
  @Parameters(paramLabel = "FILE", description = "A CIB or a cluster file.")
  private Path file = Path.of("");

  @Spec private CommandSpec spec;

  @Override
  public Integer call() throws IOException, InputException {
    SimulationInput input = SimulationInput.read(file);
    if (!(input instanceof SimulationInput.ClusterInput cluster)) {
      throw new ParameterException(
          spec.commandLine(),
          "found a scenario in `" + file + "`, expected a cluster file or a CIB");
    }
    PrintWriter err = spec.commandLine().getErr();
    input.warnings().forEach(warning -> Diagnostics.warning(err, warning.toString()));
    PrintWriter out = spec.commandLine().getOut();
    if (!cluster.isCib()) {
      CibWriter.write(input.cluster(), out);
    } else {
      String text = ClusterFileWriter.write(input.cluster().configuration());
      // Names, for example, may contain other characters in a CIB.
      ClusterFileReader.readStored(text, file + " as a cluster file", mistake -> {});
      out.print(text);
    }
    return ExitCode.OK.number();
  }
}
