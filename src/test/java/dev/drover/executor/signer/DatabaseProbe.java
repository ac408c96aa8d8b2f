package dev.drover.executor.signer;

import dev.drover.executor.AgentCall;
import dev.drover.executor.ProcFsProcessTable;
import dev.drover.executor.container.ServiceQueries;
import dev.drover.executor.local.LocalAgentRunner;
import dev.drover.executor.process.LocalProgramRunner.ProcessLimits;
import dev.drover.executor.process.ProgramRegistry;
import dev.drover.model.AgentId;
import dev.drover.model.plan.ExaminationResult;
import dev.drover.model.signer.DataDirectory;
import dev.drover.model.signer.DatabaseLayout;
import dev.drover.model.status.DatabaseUse;
import dev.drover.model.task.Task;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** Prints what a daemon would find. It runs in the namespaces of a test's own systemd. */
public final class DatabaseProbe {
  private DatabaseProbe() {}

  /** Takes an agent, and data directories of ICON. */
  public static void main(String[] arguments) {
    AgentId agent = AgentId.parse(arguments[0]);
    Duration time = Duration.ofSeconds(60);
    Map<String, String> parameters =
        agent.isComposeProject() ? Map.of("project_directory", "/run/chain") : Map.of();
    AgentCall call = new AgentCall(agent, "client", Task.MONITOR, time, time, parameters, Map.of());
    try (LocalAgentRunner agents =
        new LocalAgentRunner(
            LocalAgentRunner.OCF_ROOT,
            null,
            LocalAgentRunner.INIT_SCRIPTS,
            null,
            warning -> {},
            ProcessLimits.defaults(2),
            ProgramRegistry.NONE)) {
      for (String path : List.of(arguments).subList(1, arguments.length)) {
        DataDirectory directory = new DataDirectory(path, DatabaseLayout.ICON);
        System.out.println(path + ": " + describe(call, directory, agents.serviceQueries()));
      }
    }
  }

  private static String describe(AgentCall call, DataDirectory directory, ServiceQueries services) {
    DatabaseUse use =
        new LocalDatabaseInspector(ProcFsProcessTable.PROC_FOLDER, services)
            .of(call, directory)
            .run()
            .join();
    ExaminationResult result =
        new DataDirectoryExaminer(directory).examine(services.findLaunches(call).join());
    String verdict = result.equals(ExaminationResult.PASSED) ? "passed" : result.assumption();
    return use.toAttribute()
        + "; "
        + result.defects().stream()
            .map(ExaminationResult.Defect::reason)
            .findFirst()
            .orElse(verdict);
  }
}
