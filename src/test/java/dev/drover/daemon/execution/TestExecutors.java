package dev.drover.daemon.execution;

import dev.drover.executor.ProcessWatch;
import dev.drover.executor.RecurringMonitors;
import dev.drover.executor.ResourceAgent;
import dev.drover.executor.StartRecord;
import dev.drover.executor.TimeoutAdvisor;
import dev.drover.executor.UnitWatch;
import dev.drover.protocol.OperationReport;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Consumer;

/** Creates executors that know of no earlier starts, and log nothing. */
public final class TestExecutors {
  /** A store that keeps nothing. */
  static final StartRecordStore NO_STORE =
      new StartRecordStore() {
        @Override
        public Collection<StartRecord> read() {
          return List.of();
        }

        @Override
        public void write(StartRecord startRecord) {
          // nothing is kept
        }

        @Override
        public void delete(String resource) {
          // nothing is kept
        }
      };

  private TestExecutors() {}

  public static OperationExecutor create(
      String node,
      String daemonStartId,
      ResourceAgent agents,
      RecurringMonitors monitors,
      ProcessWatch processes,
      Executor eventLoop,
      Consumer<OperationReport> resultListener) {
    return new OperationExecutor(
        node,
        daemonStartId,
        agents,
        new StartRecords(NO_STORE),
        UnconfirmedActivations.NONE,
        monitors,
        processes,
        UnitWatch.NONE,
        TimeoutAdvisor.ASSUMING,
        eventLoop,
        resultListener,
        OperationLog.NONE,
        InstantSource.fixed(Instant.EPOCH));
  }
}
