package dev.drover.raft;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.drover.raft.engine.RaftEngine;
import dev.drover.raft.model.ModelRaft;
import dev.drover.virtual.VirtualProcess;
import dev.drover.virtual.VirtualTime;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.HashSet;
import java.util.Set;
import java.util.function.BooleanSupplier;

/** A test cluster whose members run the model instead of Ratis, in virtual time. */
final class ModelCluster extends TestCluster implements ModelRaft.Machines {
  private final VirtualTime time;
  private final ModelRaft raft;
  private final Set<String> pausedMembers = new HashSet<>();

  ModelCluster(Path root, int entriesPerSnapshot, VirtualTime time)
      throws IOException, GeneralSecurityException {
    super(root, entriesPerSnapshot, new VirtualSignal(time));
    this.time = time;
    this.raft = new ModelRaft(time, this, entriesPerSnapshot);
  }

  @Override
  RaftEngine newEngine(TestNode node) {
    return raft.engine(node.name(), new VirtualProcess(time, node.name()));
  }

  @Override
  void addRelays() {
    // The model asks for each message whether it arrives.
  }

  @Override
  public boolean canReplicate(String from, String to) {
    return isConnected(from, to);
  }

  @Override
  Runnable pauseApplying(TestNode node) {
    pausedMembers.add(node.name());
    return () -> pausedMembers.remove(node.name());
  }

  @Override
  public boolean isApplyingPaused(String member) {
    return pausedMembers.contains(member);
  }

  @Override
  void forEachInParallel(NodeAction step) throws IOException {
    for (TestNode node : nodes) {
      step.run(node);
    }
  }

  /** Lets virtual time pass while a test waits. */
  private static final class VirtualSignal extends ChangeSignal {
    private final VirtualTime time;

    private VirtualSignal(VirtualTime time) {
      this.time = time;
    }

    @Override
    public synchronized void await(String description, BooleanSupplier condition) {
      assertTrue(time.runUntil(condition, TIMEOUT), "did not happen: " + description);
    }

    @Override
    long nanos() {
      return time.nanos();
    }
  }
}
