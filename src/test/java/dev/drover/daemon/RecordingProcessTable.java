package dev.drover.daemon;

import dev.drover.executor.ProcessWatch.OpenProcess;
import dev.drover.executor.ProcessWatch.ProcessId;
import dev.drover.executor.ProcessWatch.ProcessTable;
import dev.drover.executor.ResourceProcessTag;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Lets a test wait until a daemon watches a process. */
record RecordingProcessTable(ProcessTable table) implements ProcessTable {
  /** The numbers of the processes that any daemon has found. */
  static final Set<String> FOUND = ConcurrentHashMap.newKeySet();

  @Override
  public Map<ResourceProcessTag, List<ProcessId>> find(Set<ResourceProcessTag> processTags) {
    Map<ResourceProcessTag, List<ProcessId>> found = table.find(processTags);
    found
        .values()
        .forEach(processes -> processes.forEach(each -> FOUND.add(Long.toString(each.pid()))));
    return found;
  }

  @Override
  public boolean isRunning(ProcessId process) {
    return table.isRunning(process);
  }

  @Override
  public OpenProcess open(ProcessId process) {
    return table.open(process);
  }
}
