package dev.drover.cli.common;

import dev.drover.cli.common.SchedulerLoader.TransitionPlannerLoader;
import dev.drover.daemon.core.DaemonLogger;
import dev.drover.daemon.rules.PlannerLoader;
import dev.drover.daemon.rules.RulesTrial;
import dev.drover.loading.DefaultScheduler;
import dev.drover.rules.RuleClassPreloader;
import dev.drover.transport.peer.SiteConfiguration;
import java.io.InputStream;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.Writer;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** The process in which a daemon tests new rules before the cluster uses them. */
public final class RulesTrialProcess {
  private static final String HEAP_LIMIT = "-Xmx" + RulesTrial.MAX_HEAP_MB + "m";

  private static final List<Path> NICE_PROGRAMS =
      List.of(Path.of("/usr/bin/nice"), Path.of("/bin/nice"));

  /** A third of the usual share of a busy processor. With less, a trial could run out of time. */
  private static final String NICENESS = "5";

  /** An archive fits only the permissions of its creation, which the daemon has too. */
  private static final List<String> PERMISSIONS =
      List.of("--enable-native-access=", "--sun-misc-unsafe-memory-access=");

  private RulesTrialProcess() {}

  /**
   * Tests the rules that standard input provides.
   *
   * @param arguments the nodes whose loss is simulated
   */
  public static void main(String[] arguments) {
    RulesTrial.limitThisProcess();
    RuleClassPreloader.start();
    PrintStream out = new PrintStream(System.out, true, StandardCharsets.UTF_8);
    Runtime.getRuntime().halt(run(System.in, out, List.of(arguments)));
  }

  /** Does the work of the process, and returns its exit code. */
  public static int run(InputStream in, PrintStream out, List<String> arguments) {
    // The daemon has already logged what is wrong with the present rules.
    DaemonLogger noLogger = new DaemonLogger(new PrintWriter(Writer.nullWriter()));
    PlannerLoader loader =
        new PlannerLoader(
            DefaultScheduler.installationFolder().resolve("rules"),
            new TransitionPlannerLoader(SiteConfiguration.Timeouts.DEFAULT.restart()),
            noLogger);
    return RulesTrial.runAsProcess(in, out, arguments, loader);
  }

  /** Returns the command that starts this process. */
  static List<String> command() {
    List<String> command = new ArrayList<>(lowerPriority(NICE_PROGRAMS));
    command.addAll(
        List.of(
            JavaProgram.find(),
            HEAP_LIMIT,
            // Java would fill a third of that limit with garbage before its first collection.
            "-Xms48m",
            "-Xmn16m",
            "-XX:TieredStopAtLevel=1",
            "-XX:CICompilerCount=1",
            "-XX:+UseSerialGC",
            "-XX:-UseContainerSupport",
            "-XX:+UseTransparentHugePages",
            // A warning, about huge pages or an archive, would become part of the result.
            "-XX:-PrintWarnings",
            "-Xlog:disable"));
    command.addAll(archiveOptions());
    command.addAll(
        List.of(
            "-Ddrover.home=" + DefaultScheduler.installationFolder(),
            "-cp",
            System.getProperty("java.class.path"),
            RulesTrialProcess.class.getName()));
    return command;
  }

  /**
   * Returns the beginning of a command that runs with a lower priority; empty if none of the
   * programs exists. Otherwise a trial could prolong a garbage collection of the daemon until the
   * other members miss its heartbeats.
   */
  static List<String> lowerPriority(List<Path> nicePrograms) {
    return nicePrograms.stream()
        .filter(Files::isExecutable)
        .findFirst()
        .map(nice -> List.of(nice.toString(), "-n", NICENESS))
        .orElse(List.of());
  }

  /** Returns the options for the class archive of commands, which the launcher names. */
  private static List<String> archiveOptions() {
    String archive = System.getenv("DROVER_COMMAND_ARCHIVE");
    if (archive == null || !Files.isReadable(Path.of(archive))) {
      return List.of();
    }
    // Java ignores an archive that does not fit.
    Stream<String> sharing =
        Stream.of(
            "-XX:SharedArchiveFile=" + archive,
            "-Xshare:auto",
            // Like a command, this process accepts no connections, and need not move the archive.
            "-XX:+UnlockDiagnosticVMOptions",
            "-XX:ArchiveRelocationMode=0");
    Stream<String> permissions =
        ManagementFactory.getRuntimeMXBean().getInputArguments().stream()
            .filter(option -> PERMISSIONS.stream().anyMatch(option::startsWith));
    return Stream.concat(sharing, permissions).toList();
  }
}
