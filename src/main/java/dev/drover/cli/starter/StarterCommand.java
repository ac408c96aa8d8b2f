package dev.drover.cli.starter;

import dev.drover.cli.common.Diagnostics;
import dev.drover.cli.common.ExitCode;
import dev.drover.cli.common.UsageException;
import dev.drover.format.InputException;
import dev.drover.format.ShellCommand;
import dev.drover.format.yaml.YamlAppender;
import dev.drover.loading.DefaultScheduler;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Checks and writes a starter. Each subclass adds the options of one kind of service. */
abstract class StarterCommand implements Callable<Integer> {
  /** The machines of the examples in the help. */
  static final String EXAMPLE_PAIR =
      " --node node1,node2 --ipmi node1=admin@192.0.2.201 --ipmi node2=admin@192.0.2.202";

  @Option(
      names = "--add",
      paramLabel = "FILE",
      description =
          "Add the service to this cluster file, on its nodes and with its devices, and write its tests into NAME.feature beside it.")
  private @Nullable Path existingFile;

  @Option(
      names = StarterNames.OPTION,
      paramLabel = "NAME",
      description =
          "The name of the service, with which those of its parts begin, as in NAME-address (default with --add: that of its unit, or db, proxy or validator).")
  private @Nullable String name;

  @Mixin private PlacementOptions placement = new PlacementOptions();

  @Mixin private NewClusterOptions newCluster = new NewClusterOptions();

  @Option(
      names = "--force",
      description =
          "Write the files even if `cluster verify` has findings. Existing files are never overwritten.")
  private boolean acceptsFindings;

  @Spec private CommandSpec spec;

  /** Checks the options of this kind of service, and describes its starter. */
  abstract Starter createStarter(StarterNames names);

  /** Returns the name of the service beside others, unless the user chooses one. */
  abstract String usualName();

  /** Whether the service must never run twice, so that even a pair needs fencing devices. */
  boolean needsFencing() {
    return true;
  }

  /** Rejects the nodes of the service, if they do not suit its options. */
  void checkNodes(List<String> nodes) {}

  /** Returns why the options do not suit a pair whose devices fail with their machines, if so. */
  Optional<String> findMistakeWithDependentDevices() {
    return Optional.empty();
  }

  /** Returns the path of a file of the manual in this installation. */
  static Path manual(String name) {
    return DefaultScheduler.installationFolder()
        .toAbsolutePath()
        .normalize()
        .resolve("docs")
        .resolve(name);
  }

  @Override
  public final Integer call() throws IOException, InputException {
    PrintWriter err = spec.commandLine().getErr();
    if (existingFile == null) {
      placement.requireNoRelations();
      Starter starter = createStarter(new StarterNames(name));
      write(starter, newCluster.read(needsFencing(), err));
    } else {
      newCluster.requireAbsent(spec.commandLine().getParseResult());
      String service = name == null ? usualName() : name;
      Starter starter = createStarter(new StarterNames(service));
      write(starter, new ExistingClusterFile(existingFile, service, err));
    }
    return ExitCode.OK.number();
  }

  private void write(Starter starter, Destination destination) throws IOException, InputException {
    TemplateValues values = starter.values().put("service", starter.layout().service());
    List<String> nodes = placement.selectNodes(destination);
    checkNodes(nodes);
    placement.addTo(starter, destination, nodes);
    destination.admit(starter, nodes, needsFencing());

    StarterReview review = destination.review(fillClusterFile(starter, destination));
    if (!review.avoidableFindings().isEmpty()) {
      review.avoidableFindings().forEach(values::setFlag);
      review = destination.review(fillClusterFile(starter, destination));
    }
    List<String> mistakes = findMistakes(review, destination);
    review.suppressions().forEach(values::setFlag);
    FeatureValues.addTo(values, destination.clusterFile(), review.configuration(), nodes);
    List<String> written =
        destination.write(
            fillClusterFile(starter, destination),
            Template.FEATURE.fill(destination.featureTemplateOf(starter), values));

    PrintWriter err = spec.commandLine().getErr();
    mistakes.forEach(mistake -> Diagnostics.warning(err, mistake));
    review.describeSuppressions().forEach(warning -> Diagnostics.warning(err, warning));
    review.describeUncheckedAgents().forEach(warning -> Diagnostics.warning(err, warning));
    PrintWriter out = spec.commandLine().getOut();
    written.forEach(out::println);
    out.printf("%nNext:%n");
    nextSteps(starter, destination).forEach(step -> out.println("  - " + step));
  }

  private static String fillClusterFile(Starter starter, Destination destination)
      throws InputException {
    return YamlAppender.append(
        destination.textWith(starter),
        destination.clusterFile().toString(),
        Template.CLUSTER_FILE.fill("placement", starter.values()),
        "constraints",
        List.of());
  }

  /** Returns the mistakes that the user has accepted, and rejects any others. */
  private List<String> findMistakes(StarterReview review, Destination destination) {
    List<String> mistakes = new ArrayList<>(review.mistakes());
    if (destination.isPair() && review.hasDependentDevices()) {
      findMistakeWithDependentDevices().ifPresent(mistakes::add);
    }
    if (!mistakes.isEmpty() && !acceptsFindings) {
      mistakes.forEach(mistake -> Diagnostics.error(spec.commandLine().getErr(), mistake));
      throw new UsageException(
          "nothing was written\nhint: correct the options, or use `--force` to write the files anyway");
    }
    return mistakes;
  }

  private static List<String> nextSteps(Starter starter, Destination destination) {
    String clusterFile = ShellCommand.quote(destination.clusterFile().toString());
    List<String> steps = new ArrayList<>();
    steps.add(
        "Test the file: drover test --strict "
            + ShellCommand.quote(destination.featureFile().toString()));
    steps.add(
        "Try every fault: drover explore --strict --max-downtime %s %s"
            .formatted(starter.maxDowntime(), clusterFile));
    steps.addAll(destination.preparations());
    steps.addAll(starter.preparations());
    steps.add("Apply the file: drover config apply " + clusterFile + " --wait");
    if (!starter.values().has("hosts")) {
      steps.add("Rehearse a switchover: drover resource switchover " + starter.layout().service());
    }
    return steps;
  }
}
