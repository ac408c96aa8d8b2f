package dev.drover.cli.common;

import dev.drover.cli.common.SchedulerLoader.TransitionPlannerLoader;
import dev.drover.daemon.core.DaemonLogger;
import dev.drover.daemon.rules.PlannerLoader;
import dev.drover.daemon.rules.RulesTrial;
import dev.drover.transport.peer.SiteConfiguration;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** The process in which a daemon tests new rules before the cluster uses them. */
public final class RulesTrialProcess {
  private static final String HEAP_LIMIT = "-Xmx384m";

  private RulesTrialProcess() {}

  /**
   * Tests the rules that standard input provides.
   *
   * @param arguments the nodes whose loss is simulated
   */
  public static void main(String[] arguments) {
    PrintStream out = new PrintStream(System.out, true, StandardCharsets.UTF_8);
    // The daemon has already logged what is wrong with the present rules.
    DaemonLogger noLogger = new DaemonLogger(new PrintWriter(Writer.nullWriter()));
    PlannerLoader loader =
        new PlannerLoader(
            DefaultScheduler.installationFolder().resolve("rules"),
            new TransitionPlannerLoader(SiteConfiguration.Timeouts.DEFAULT.restart()),
            noLogger);
    int exitCode = RulesTrial.runAsProcess(System.in, out, List.of(arguments), loader);
    Runtime.getRuntime().halt(exitCode);
  }

  /** Returns the command that starts this process. */
  static List<String> command() {
    return List.of(
        JavaProgram.find(),
        HEAP_LIMIT,
        "-XX:TieredStopAtLevel=1",
        "-XX:+UseSerialGC",
        "-XX:-UseContainerSupport",
        "-Ddrover.home=" + DefaultScheduler.installationFolder(),
        "-cp",
        System.getProperty("java.class.path"),
        RulesTrialProcess.class.getName());
  }
}
