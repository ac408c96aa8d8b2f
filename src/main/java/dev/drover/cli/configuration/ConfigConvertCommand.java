package dev.drover.cli.configuration;

import dev.drover.cli.common.Diagnostics;
import dev.drover.cli.common.ExitCode;
import dev.drover.cli.common.UsageException;
import dev.drover.format.InputException;
import dev.drover.format.InputFile;
import dev.drover.format.cib.CibReader;
import dev.drover.format.cib.CibWriter;
import dev.drover.format.configuration.ConfigurationWithTemplates;
import dev.drover.format.foreign.ForeignFormat;
import dev.drover.format.yaml.ClusterFileReader;
import dev.drover.format.yaml.ClusterFileWriter;
import dev.drover.format.yaml.ProblemCollector;
import dev.drover.format.yaml.YamlTreeReader;
import dev.drover.model.status.ClusterState;
import dev.drover.simulator.reader.ScenarioReader;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Implements {@code drover config convert}, which translates between cluster files and CIBs. */
@Command(
    name = "convert",
    description =
        "Print a CIB as a cluster file, without its status, or a cluster file as a CIB. Comments in the result name all that it leaves out.",
    footer = "  drover config convert cluster.xml >cluster.yaml")
final class ConfigConvertCommand implements Callable<Integer> {
  @Parameters(paramLabel = "FILE", description = "A CIB or a cluster file.")
  private Path file = Path.of("");

  @Spec private CommandSpec spec;

  @Override
  public Integer call() throws IOException, InputException {
    try (InputFile input = InputFile.open(file)) {
      if (input.isXml()) {
        printClusterFile(input);
      } else {
        printCib(input);
      }
    }
    return ExitCode.OK.number();
  }

  private void printClusterFile(InputFile cib) throws IOException, InputException {
    List<String> omissions = new ArrayList<>();
    ConfigurationWithTemplates content =
        CibReader.readForConversion(
                cib.content(), cib.name(), warning -> warn(warning.toString()), omissions::add)
            .content();
    String text = ClusterFileWriter.write(content, omissions);
    try {
      ClusterFileReader.readStored(text, cib.name(), mistake -> {});
    } catch (InputException invalid) {
      // Names, for example, may contain other characters in a CIB. Nobody has seen these lines.
      throw invalid.withoutPositions();
    }
    spec.commandLine().getOut().print(text);
  }

  private void printCib(InputFile clusterFile) throws IOException, InputException {
    String name = clusterFile.name();
    ProblemCollector problems = new ProblemCollector(name);
    String text = YamlTreeReader.load(clusterFile.content(), problems);
    ForeignFormat.reject(text, name);
    if (ScenarioReader.isScenario(text, name)) {
      throw new UsageException(
          "found a scenario in `" + file + "`, expected a cluster file or a CIB");
    }
    ClusterState state = ClusterFileReader.read(text, name);
    ConfigurationWithTemplates content =
        ClusterFileReader.readWithTemplates(YamlTreeReader.parse(text, problems), problems);
    CibWriter.writeForPacemaker(
        state,
        content.templates(),
        spec.commandLine().getOut(),
        part -> warn("Pacemaker will reject " + part));
  }

  private void warn(String text) {
    Diagnostics.warning(spec.commandLine().getErr(), text);
  }
}
