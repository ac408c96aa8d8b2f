package dev.drover.daemon.simulation;

import com.google.common.jimfs.Jimfs;
import dev.drover.daemon.ClusterMember;
import dev.drover.daemon.Daemon;
import dev.drover.daemon.MemberDaemon;
import dev.drover.daemon.WorkerDaemon;
import dev.drover.daemon.core.DaemonLogger;
import dev.drover.daemon.core.DataFolderPermissions;
import dev.drover.daemon.core.NodeDirectory;
import dev.drover.daemon.core.NodeListFile;
import dev.drover.format.DurableFiles;
import dev.drover.model.PacemakerState;
import dev.drover.transport.peer.NodeList;
import dev.drover.transport.peer.PeerIdentity;
import dev.drover.transport.peer.PeerRole;
import dev.drover.transport.peer.SiteConfiguration;
import dev.drover.virtual.VirtualTime;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileSystem;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A machine with its power, disk and services, and the systemd that runs its daemon. */
public final class SimulatedMachine implements Closeable {
  /** As in {@code drover.service}. */
  private static final Duration RESTART_PAUSE = Duration.ofSeconds(1);

  /** A minute between two starts, and the life of a young daemon. */
  private static final long MAX_CRASH_INTERVAL_MILLIS = 67_000;

  private static final Duration SYSTEMD_WATCHDOG = Duration.ofSeconds(30);

  private static final com.google.common.jimfs.Configuration DISK =
      com.google.common.jimfs.Configuration.unix().toBuilder()
          .setAttributeViews("posix")
          .setBlockSize(1024)
          .build();

  /** What is wrong with a disk, apart from a lack of space. */
  enum DiskFault {
    /** Syncs block. */
    HUNG,
    /** All writes block. */
    FROZEN,
    READ_ONLY
  }

  final List<DiskFault> diskFaults = new ArrayList<>();

  /** The times of a sync while the disk is saturated, of which the longest applies. */
  final List<Duration> syncTimes = new ArrayList<>();

  /** The times after which each new daemon crashes; empty if it does not. */
  final List<Supplier<Duration>> daemonLifetimes = new ArrayList<>();

  /** Holds {@code /run}. */
  public final FileSystem memory = Jimfs.newFileSystem(DISK);

  public final String name;
  public SiteConfiguration site;
  public final PeerIdentity identity;
  public final SimulatedServices services;
  public final SimulatedUnits units;
  public final SimulatedExaminations examinations = new SimulatedExaminations();
  public final SimulatedDatabase database = new SimulatedDatabase(this);
  public final SimulatedSigner signer;
  final SimulatedWatchdog watchdog;
  int boot;
  long bootMillis;
  public Duration clockOffset = Duration.ZERO;
  boolean isDiskFull;

  /** How often its daemons have synced a file only to test the disk. */
  public int diskProbes;

  /** What systemd says about the unit of the daemon. The simulated boot starts it anyway. */
  public boolean startsDaemonAtBoot = true;

  PacemakerState pacemaker = PacemakerState.STOPPED;

  /** The time after which a worker node without members reboots; null if it does not. */
  public @Nullable Duration rebootAfter;

  /** What the daemon takes for its option {@code --stop-within}. */
  public Duration stopWithin = Duration.ofMinutes(20);

  private final SimulatedCluster cluster;
  private final VirtualTime time;
  private final FileSystem disk;
  private boolean isOn;
  private boolean isRebooting;
  private int crashesInARow;
  private long lastCrashMillis;

  /** Whether systemd is to run the daemon. */
  private boolean isUnitActive;

  private @Nullable DaemonProcess process;
  private @Nullable Duration nextStartTime;
  private Duration nextLaunchDelay = Duration.ZERO;

  SimulatedMachine(SimulatedCluster cluster, String name) {
    this.cluster = cluster;
    this.time = cluster.time;
    this.name = name;
    this.disk =
        Jimfs.newFileSystem(
            DISK.toBuilder()
                .setMaxSize(cluster.setup.has(Setup.Feature.RECORDINGS) ? 4 << 20 : 128 << 10)
                .setFileTimeSource(this::diskAccessed)
                .build());
    this.site = cluster.setup.site(name, disk.getPath("/data"));
    this.identity = site.identity();
    this.services = new SimulatedServices(cluster, this);
    this.units = new SimulatedUnits(cluster, this);
    this.signer = new SimulatedSigner(cluster, this);
    this.watchdog =
        new SimulatedWatchdog(
            time,
            () -> {
              cluster.log(name, "the watchdog resets this machine");
              reset();
            });
  }

  /** Returns how long a sync takes; zero unless the disk is saturated. */
  Duration syncTime() {
    return syncTimes.isEmpty() ? Duration.ZERO : Collections.max(syncTimes);
  }

  public boolean isDiskHung() {
    return diskFaults.contains(DiskFault.HUNG) || diskFaults.contains(DiskFault.FROZEN);
  }

  /** Whether its daemon is blocked by the disk, or has just crashed for the third time in a row. */
  boolean cannotWork() {
    return (process != null
            && (syncTimes.isEmpty() || isDiskHung())
            && (process.threads.isBlocked(DaemonProcess.EVENT_LOOP)
                || process.threads.isBlocked(DaemonProcess.AGENTS)))
        || (crashesInARow >= 3 && (process == null || process.isYoung()));
  }

  private void countCrash() {
    if (process != null) {
      if (time.millis() - lastCrashMillis > MAX_CRASH_INTERVAL_MILLIS) {
        crashesInARow = Math.min(crashesInARow, 1);
      }
      lastCrashMillis = time.millis();
      crashesInARow = process.isYoung() ? crashesInARow + 1 : 1;
    }
  }

  public boolean rejectsWrites() {
    return isDiskFull || diskFaults.contains(DiskFault.READ_ONLY);
  }

  /**
   * Blocks the thread of the daemon that writes to a slow or hung disk. A thread in virtual time
   * cannot stop within a task, so it stops after it. The file system asks for the time at each
   * access.
   */
  private FileTime diskAccessed() {
    if (process != null
        && isDiskHung()
        && StackWalker.getInstance().walk(frames -> frames.anyMatch(this::blocks))) {
      process.threads.blockRunningThread(this::isDiskHung);
    } else if (process != null
        && !syncTimes.isEmpty()
        && StackWalker.getInstance().walk(frames -> frames.anyMatch(this::blocks))) {
      // A durable write syncs its file, and then the directory.
      long endMillis = time.millis() + 2 * syncTime().toMillis();
      process.threads.blockRunningThread(() -> time.millis() < endMillis);
    }
    return FileTime.fromMillis(1_000_000_000_000L + time.millis());
  }

  private boolean blocks(StackWalker.StackFrame frame) {
    return frame.getClassName().equals(DurableFiles.class.getName())
        || (diskFaults.contains(DiskFault.FROZEN)
            && frame.getClassName().equals(Files.class.getName())
            && frame.getMethodName().matches("(write|move|delete|create|set).*"));
  }

  private boolean isInstalled() {
    return site.nodeList().roleOf(name) != null;
  }

  /** Replaces the site file and the certificate, and keeps the data directory. */
  void install(NodeList nodes) {
    killDaemon();
    site = site.withNodes(nodes);
    start();
  }

  /** Returns the list of nodes on the disk. */
  NodeList storedNodes() {
    try {
      return NodeListFile.in(site.dataFolder()).applyTo(site).nodeList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  String host(int link) {
    return site.member(name)
        .map(member -> member.addresses().get(link).host())
        .orElseGet(() -> cluster.setup.host(name, link));
  }

  public boolean isOn() {
    return isOn;
  }

  boolean isPortOpen() {
    return process != null && process.isPortOpen;
  }

  public @Nullable DaemonProcess process() {
    return process;
  }

  /** Whether the daemon has started, and does not stand still. */
  public boolean isRunning() {
    return process != null
        && process.daemon != null
        && process.threads.isResponsive()
        && !process.threads.isBlocked(DaemonProcess.EVENT_LOOP);
  }

  /** Returns the running member; empty on a worker node. */
  public Optional<ClusterMember> member() {
    return process != null && process.daemon instanceof MemberDaemon daemon
        ? Optional.of(daemon.member())
        : Optional.empty();
  }

  void powerOn(Duration bootTime) {
    if (!isOn && isInstalled() && cluster.hypervisor.supplies(name)) {
      cluster.log(name, "power on");
      isOn = true;
      isUnitActive = true;
      bootMillis = time.millis();
      startDaemonAfter(bootTime);
    }
  }

  public void powerOff() {
    if (isOn) {
      cluster.log(name, "power off");
      isOn = false;
      isRebooting = false;
      boot++;
      countCrash();
      endProcess();
      watchdog.disarm();
      services.powerLost();
      signer.powerLost();
      changeDisk(() -> {
        // These are not synced.
        DurableFiles.delete(site.dataFolder().resolve("last-contact"));
        DurableFiles.delete(site.dataFolder().resolve("started"));
      });
    }
  }

  /** Turns the machine off and on. */
  public void reset() {
    powerOff();
    int nextBoot = boot;
    // The firmware does not answer on the network.
    time.after(
        time.random("boot", name).between(5_000, 20_000),
        () -> {
          if (boot == nextBoot) {
            powerOn(time.random("boot", name).between(1_000, 5_000));
          }
        });
  }

  private void startDaemonAfter(Duration delay) {
    int thisBoot = boot;
    time.after(
        delay,
        () -> {
          if (boot == thisBoot && isOn && isUnitActive && process == null) {
            startProcess();
          }
        });
  }

  private void startProcess() {
    DaemonProcess started = new DaemonProcess(cluster, this);
    Duration startTime =
        nextStartTime == null
            ? time.random("daemon start", name).between(1_000, 4_000)
            : nextStartTime;
    process = started;
    nextStartTime = null;
    started.networkThread.after(
        time.random("daemon start", name).between(200, 600),
        () -> {
          started.isPortOpen = site.role() != PeerRole.WORKER;
          cluster.faults.triggered(Step.Trigger.DAEMON_START, name);
        });
    started.networkThread.after(startTime.plusMillis(600), () -> startDaemon(started));
  }

  private void startDaemon(DaemonProcess started) {
    if (diskFaults.contains(DiskFault.FROZEN)) {
      started.networkThread.after(RESTART_PAUSE, () -> startDaemon(started));
      return; // It waits for the lock of its data directory.
    }
    if (diskFaults.contains(DiskFault.READ_ONLY)) {
      killDaemon(); // It cannot lock its data directory.
      return;
    }
    started.startMillis = time.millis();
    DaemonLogger logger = cluster.logger(name);
    cluster.history.daemonStarted(name);
    cluster.fencingCheck.daemonStarted(name);
    try {
      DataFolderPermissions.ensurePrivate(site.dataFolder(), logger);
      if (NodeDirectory.findRemoval(site).isPresent()) {
        isUnitActive = false;
        endProcess();
        return;
      }
      if (site.role() == PeerRole.WORKER) {
        started.daemon = new WorkerDaemon(site, started, rebootAfter, logger);
      } else {
        MemberDaemon daemon = new MemberDaemon(site, started, cluster.rules(logger), logger);
        started.daemon = daemon;
        whenDone(
            started,
            daemon.replicationFailed(),
            () -> {
              cluster.fencingCheck.pair.daemonExitsByItself(this, started);
              killDaemon();
            });
      }
    } catch (IOException e) {
      if (!isDiskFull) {
        throw new UncheckedIOException(e);
      }
      // A new node cannot store its list of nodes, and exits with that error.
      killDaemon();
      return;
    }
    whenDone(started, started.daemon.internalError(), this::killDaemon);
    whenDone(
        started,
        started.daemon.stopRequested(),
        () -> {
          cluster.history.shutDown(name);
          shutDown();
        });
    daemonLifetimes.forEach(
        lifetime -> started.networkThread.after(lifetime.get(), this::killDaemon));
  }

  private static void whenDone(DaemonProcess process, CompletableFuture<?> future, Runnable task) {
    var unused = future.thenRun(() -> process.networkThread.execute(task));
  }

  private void endProcess() {
    DaemonProcess ended = process;
    if (ended != null) {
      process = null;
      ended.threads.kill();
      units.daemonEnded();
      List.copyOf(ended.connections).forEach(SimulatedConnection::close);
      watchdog.close();
    }
  }

  /** Ends the daemon as {@code kill -9} does. */
  public void killDaemon() {
    if (process != null) {
      cluster.log(name, "the daemon ends");
      countCrash();
      endProcess();
      startDaemonAfter(RESTART_PAUSE.plus(nextLaunchDelay));
      nextLaunchDelay = Duration.ZERO;
    }
  }

  public void killDaemonAndStartWithin(Duration startTime) {
    killDaemon();
    nextStartTime = startTime;
  }

  /**
   * Pauses one thread of the daemon, or all if the name is null. Systemd ends a daemon that hangs.
   */
  public void pause(@Nullable String thread, Duration duration) {
    DaemonProcess paused = process;
    if (paused == null || !paused.threads.isResponsive()) {
      return;
    }
    if (thread == null) {
      paused.threads.pause();
    } else {
      paused.threads.pauseThread(thread);
    }
    boolean isTooLong = duration.compareTo(SYSTEMD_WATCHDOG) > 0;
    time.after(
        isTooLong ? SYSTEMD_WATCHDOG : duration,
        () -> {
          if (process == paused && isTooLong) {
            killDaemon();
          } else {
            paused.threads.resume();
          }
        });
  }

  /** Lets the daemon's monotonic clock leave out a {@link #pause} that begins now. */
  public void stopClock(Duration duration) {
    if (process != null) {
      process.threads.stopClock(duration);
    }
  }

  /** Does {@code systemctl stop}. */
  public void shutDown() {
    isUnitActive = false;
    endGracefully(daemon ->
        site.role() == PeerRole.WITNESS
            ? CompletableFuture.completedFuture(null)
            : daemon.shutDownGracefully(stopWithin));
  }

  /** Does {@code systemctl reboot}, which waits until the daemon has stopped. */
  void reboot() {
    if (isOn) {
      isRebooting = true;
      shutDown();
      resetAfterDaemon();
    }
  }

  private void resetAfterDaemon() {
    if (isRebooting && process == null) {
      reset();
    } else if (isRebooting) {
      time.after(Duration.ofMillis(500), this::resetAfterDaemon);
    }
  }

  /** Whether the machine is shutting down for a reboot. */
  public boolean isRebooting() {
    return isRebooting;
  }

  /** Does {@code systemctl start}, which waits for a stop that is still running. */
  public void start() {
    isUnitActive = true;
    startDaemonAfter(Duration.ZERO);
  }

  /** Does {@code systemctl restart}. */
  public void restart() {
    endGracefully(daemon ->
        daemon
            .prepareRestart()
            .thenRun(() -> cluster.fencingCheck.announcedRestarts.daemonExits(name)));
  }

  /** Restarts the daemon on a starved machine, where Java takes some time to open its port. */
  void restartSlowly(Duration delay) {
    nextLaunchDelay = delay;
    restart();
  }

  private void endGracefully(Function<Daemon, CompletableFuture<Void>> prepare) {
    DaemonProcess ending = process;
    Daemon daemon = ending == null ? null : ending.daemon;
    if (daemon == null) {
      killDaemon();
    } else if (!ending.isEnding) {
      ending.isEnding = true;
      whenDone(
          ending,
          prepare.apply(daemon),
          () -> {
            daemon.close();
            killDaemon();
            crashesInARow = 0;
          });
    }
  }

  /** Kills the daemon, and deletes its log. */
  public void wipeDisk() {
    killDaemon();
    cluster.history.logDestroyed(name);
    cluster.history.silences.diskEmptied(name);
    cluster.raft.wipe(name);
    changeDisk(() -> DurableFiles.delete(site.dataFolder().resolve("log")));
  }

  /** Kills the daemon, and damages the latest snapshot of its log. */
  public void damageSnapshot() {
    killDaemon();
    cluster.history.logDestroyed(name);
    cluster.raft.damageSnapshot(name);
  }

  void setDiskFull(boolean isFull) {
    isDiskFull = isFull;
    Path filler = disk.getPath("/filler");
    changeDisk(() -> {
      Files.deleteIfExists(filler);
      if (isFull) {
        Files.write(filler, new byte[(int) Files.getFileStore(filler.getRoot()).getUsableSpace()]);
      }
    });
  }

  @FunctionalInterface
  private interface DiskChange {
    void run() throws IOException;
  }

  private static void changeDisk(DiskChange change) {
    try {
      change.run();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void close() {
    changeDisk(disk::close);
    changeDisk(memory::close);
  }

  /** Starts, stops or masks Pacemaker on this machine. */
  public void setPacemaker(PacemakerState state) {
    pacemaker = state;
    DaemonProcess daemon = process;
    if (daemon != null && daemon.pacemakerListener != null) {
      daemon.pacemakerListener.accept(state);
    }
  }
}
