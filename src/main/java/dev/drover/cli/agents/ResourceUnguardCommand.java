package dev.drover.cli.agents;

import dev.drover.cli.common.UsageException;
import dev.drover.executor.UnitName;
import dev.drover.executor.process.LocalProgramRunner;
import dev.drover.executor.process.LocalProgramRunner.ProcessLimits;
import dev.drover.executor.systemd.UnitGuards;
import dev.drover.model.guard.GuardedUnits;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Implements {@code drover resource unguard}, which needs neither a daemon nor a cluster. */
@Command(
    name = "unguard",
    description = {
      "Let systemd on this machine start a unit again that Drover has guarded against foreign starts.",
      "Use it in maintenance, or where no daemon runs. Make sure that the unit runs on no other node before you start it."
    },
    footer = "  drover resource unguard peer.service")
public final class ResourceUnguardCommand implements Callable<Integer> {
  @Parameters(index = "0", paramLabel = "UNIT", description = "The name of the systemd unit.")
  private String name = "";

  @Spec private CommandSpec spec;

  @Override
  public Integer call() throws IOException {
    try (LocalProgramRunner programs = new LocalProgramRunner(ProcessLimits.defaults(1))) {
      unguard(new UnitGuards(UnitGuards.FOLDER, programs), name, spec.commandLine().getOut());
    }
    return 0;
  }

  static void unguard(UnitGuards guards, String name, PrintWriter out) throws IOException {
    String unit = UnitName.complete(name);
    List<String> guarded = guards.list();
    if (guarded.isEmpty()) {
      out.println("no unit is guarded on this machine");
    } else if (guarded.contains(unit)) {
      guards.remove(unit);
      out.println(unit + " can be started on this machine again");
      out.printf(
          "hint: a running daemon restores the guard within a minute, unless you set `%s=false`%n",
          GuardedUnits.OPTION);
    } else {
      throw UsageException.unknownWord(
          name, "a guarded unit: " + String.join(", ", guarded), guarded);
    }
    out.flush();
  }
}
