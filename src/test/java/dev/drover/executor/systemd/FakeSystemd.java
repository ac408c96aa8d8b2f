package dev.drover.executor.systemd;

import dev.drover.executor.systemd.SystemdService.UnitProcess;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.freedesktop.dbus.DBusPath;
import org.freedesktop.dbus.connections.impl.DBusConnection;
import org.freedesktop.dbus.connections.impl.DBusConnectionBuilder;
import org.freedesktop.dbus.exceptions.DBusException;
import org.freedesktop.dbus.exceptions.DBusExecutionException;
import org.freedesktop.dbus.interfaces.Properties;
import org.freedesktop.dbus.types.UInt32;
import org.freedesktop.dbus.types.UInt64;
import org.freedesktop.dbus.types.Variant;

/** A systemd manager on a private bus. It records requests, and a test sets the states of units. */
final class FakeSystemd implements SystemdManager, AutoCloseable {
  static final String NEVER = "never";
  static final String REJECTED = "refused";

  private static final String UNIT_PATH = "/org/freedesktop/systemd1/unit/a";

  /** The result of the next job, {@link #NEVER}, or {@link #REJECTED} if no job must be created. */
  volatile String jobResult = "done";

  /** The state of the unit after the job, and its sub-state after a space. */
  volatile String stateAfterJob = "active running";

  /** The states that are reported one after the other, before {@link #stateAfterJob}. */
  final Queue<String> transitionalStates = new ConcurrentLinkedQueue<>();

  /** The load state of existing units. */
  volatile String loadState = "loaded";

  /** The type of a job that waits for other units, until a request replaces it. */
  volatile String queuedJobType = "";

  volatile boolean sendsSignals = true;

  /** The properties of each service. */
  private final Map<String, Variant<?>> properties = new ConcurrentHashMap<>();

  /** The processes in the control group of each service. */
  final List<UnitProcess> processes = new CopyOnWriteArrayList<>();

  /** The units that are stopping. */
  final List<String> stoppingUnits = new CopyOnWriteArrayList<>();

  /** Is called with each request, before it has an effect. */
  volatile Consumer<String> whenRequested = request -> {};

  /** Is called with the command and settings of a transient unit, and says whether it succeeds. */
  volatile BiPredicate<List<String>, Map<String, Object>> whenCommandRuns =
      (command, settings) -> false;

  final List<String> requests = new CopyOnWriteArrayList<>();

  private final Map<String, String> states = new ConcurrentHashMap<>();
  private final AtomicInteger lastJob = new AtomicInteger();
  private final DBusConnection connection;
  private volatile String job = "/";

  FakeSystemd(String address) throws DBusException {
    this(address, Map.of());
  }

  /**
   * Creates a manager with units.
   *
   * @param units the states of the units by their names
   */
  FakeSystemd(String address, Map<String, String> units) throws DBusException {
    states.putAll(units);
    connection = DBusConnectionBuilder.forAddress(address).withShared(false).build();
    connection.exportObject(PATH, this);
    connection.exportObject(UNIT_PATH, new Service());
    connection.requestBusName(BUS_NAME);
  }

  /** Waits for a request. */
  void awaitRequest(String request) throws InterruptedException {
    synchronized (requests) {
      while (!requests.contains(request)) {
        requests.wait(40_000);
      }
    }
  }

  /** Waits until there have been so many requests. */
  void awaitRequests(int count) throws InterruptedException {
    synchronized (requests) {
      while (requests.size() < count) {
        requests.wait(40_000);
      }
    }
  }

  private void recordRequest(String request) {
    whenRequested.accept(request);
    synchronized (requests) {
      requests.add(request);
      requests.notifyAll();
    }
  }

  /** Adds a unit that has a file. */
  FakeSystemd addUnit(String unit, String state) {
    states.put(unit, state);
    return this;
  }

  /** Sets the definition of each service. */
  FakeSystemd defineService(String type, boolean remainsAfterExit, String start, String stop) {
    properties.put("Type", new Variant<>(type));
    properties.put("RemainAfterExit", new Variant<>(remainsAfterExit));
    properties.put("ExecStart", command(start));
    properties.put("ExecStop", command(stop));
    return this;
  }

  /** Sets any property of each unit. */
  FakeSystemd set(String property, Variant<?> value) {
    properties.put(property, value);
    return this;
  }

  /** Gives each service the id of another start. */
  FakeSystemd beginInvocation(int number) {
    return set("InvocationID", new Variant<>(new byte[] {(byte) number}));
  }

  /** Sets the result of each service, and the exit code of its main process. */
  void endService(String result, int exitCode) {
    properties.put("Result", new Variant<>(result));
    properties.put("ExecMainCode", new Variant<>(1));
    properties.put("ExecMainStatus", new Variant<>(exitCode));
  }

  /** Sets a command of each service that has run. */
  void endCommand(String setting, String line, int exitCode) {
    properties.put(setting, command(line, 1, exitCode));
  }

  /** Returns a command without times or status, as after systemd has read its units again. */
  private static Variant<?> command(String line) {
    return command(line, 0, 0);
  }

  /** Returns a command, whose last word may be in single quotes. */
  private static Variant<?> command(String line, long startedAt, int exitCode) {
    String[] parts = line.split(" ?'", -1);
    List<String> words =
        Stream.concat(Stream.of(parts[0].split(" ")), Stream.of(parts).skip(1).limit(1)).toList();
    UInt64 time = new UInt64(startedAt);
    Object[] fields = {
      words.get(0), words, false, time, time, time, time, new UInt32(0), 0, exitCode
    };
    return new Variant<>(line.isEmpty() ? List.of() : List.<Object[]>of(fields), "a(sasbttttuii)");
  }

  @Override
  public void subscribe() {
    recordRequest("Subscribe");
  }

  @Override
  public DBusPath startUnit(String unit, String mode) {
    return queueJob("start", unit, mode);
  }

  @Override
  public DBusPath stopUnit(String unit, String mode) {
    return queueJob("stop", unit, mode);
  }

  @Override
  public DBusPath reloadUnit(String unit, String mode) {
    return queueJob("reload", unit, mode);
  }

  /** Runs the command of a transient unit through {@link #whenCommandRuns}. */
  @Override
  public DBusPath startTransientUnit(
      String unit, String mode, List<UnitProperty> settings, List<TransientUnit> others) {
    Map<String, Object> values = new HashMap<>();
    settings.forEach(setting -> values.put(setting.name, setting.value.getValue()));
    Object[] command = (Object[]) ((List<?>) values.get("ExecStart")).get(0);
    List<String> words = ((List<?>) command[1]).stream().skip(1).map(String::valueOf).toList();
    boolean hasSucceeded = whenCommandRuns.test(words, values);
    int id = lastJob.incrementAndGet();
    DBusPath path = new DBusPath("/org/freedesktop/systemd1/job/" + id);
    try {
      connection.sendMessage(
          new JobRemoved(PATH, new UInt32(id), path, unit, hasSucceeded ? "done" : "failed"));
    } catch (DBusException e) {
      throw new IllegalStateException(e);
    }
    return path;
  }

  @Override
  public void refUnit(String unit) {
    // No unit is ever unloaded.
  }

  @Override
  public void unrefUnit(String unit) {
    // No unit is ever unloaded.
  }

  @Override
  public void killUnit(String unit, String whom, Integer signal) {
    recordRequest("kill " + unit + " " + signal);
  }

  @Override
  public void resetFailedUnit(String unit) {
    recordRequest("reset-failed " + unit);
  }

  @Override
  public void cleanUnit(String unit, List<String> kinds) {
    recordRequest("clean " + unit);
  }

  @Override
  public void reload() {
    recordRequest("Reload");
  }

  @Override
  public void cancelJob(UInt32 id) {
    recordRequest("cancel " + id);
  }

  @Override
  public List<UnitStatus> listUnitsByNames(List<String> units) {
    return units.stream().map(this::status).toList();
  }

  @Override
  public List<UnitStatus> listUnitsFiltered(List<String> wantedStates) {
    return stoppingUnits.stream().map(this::status).toList();
  }

  @Override
  public boolean isRemote() {
    return false;
  }

  @Override
  public String getObjectPath() {
    return PATH;
  }

  @Override
  public void close() {
    connection.disconnect();
  }

  /** Ends the running job. */
  void endJob() throws DBusException {
    String endedJob = job;
    job = "/";
    UInt32 id = new UInt32(lastJob.get());
    connection.sendMessage(
        new JobRemoved(PATH, id, new DBusPath(endedJob), "a.service", jobResult));
  }

  private DBusPath queueJob(String request, String unit, String mode) {
    recordRequest(request + " " + unit + " " + mode);
    if (!states.containsKey(unit)) {
      throw new DBusExecutionException("Unit " + unit + " not found.");
    }
    if (jobResult.equals(REJECTED)) {
      throw new DBusExecutionException("Job is refused.");
    }
    DBusPath path = new DBusPath("/org/freedesktop/systemd1/job/" + lastJob.incrementAndGet());
    job = path.getPath();
    if (mode.equals("replace")) {
      queuedJobType = "";
    }
    if (!jobResult.equals(NEVER)) {
      states.put(unit, stateAfterJob);
      if (sendsSignals) {
        try {
          // A signal may arrive before the response to the request.
          endJob();
        } catch (DBusException e) {
          throw new IllegalStateException(e);
        }
      } else {
        job = "/";
      }
    }
    return path;
  }

  private UnitStatus status(String unit) {
    String knownState = states.get(unit);
    String transitionalState = transitionalStates.poll();
    String[] state =
        (transitionalState != null
                ? transitionalState
                : knownState != null ? knownState : "inactive dead")
            .split(" ");
    return new UnitStatus(
        unit,
        "A unit",
        knownState == null ? "not-found" : loadState,
        state[0],
        state[1],
        "",
        new DBusPath(UNIT_PATH),
        new UInt32(0),
        queuedJobType,
        new DBusPath(job));
  }

  /** The object of a service unit. */
  public final class Service implements SystemdService, Properties {
    @Override
    public List<UnitProcess> getProcesses() {
      return List.copyOf(processes);
    }

    @Override
    public Map<String, Variant<?>> GetAll(String interfaceName) {
      return Map.copyOf(properties);
    }

    @Override
    @SuppressWarnings("TypeParameterUnusedInFormals")
    public <A> A Get(String interfaceName, String name) {
      throw new UnsupportedOperationException();
    }

    @Override
    public <A> void Set(String interfaceName, String name, A value) {
      throw new UnsupportedOperationException();
    }

    @Override
    public String getObjectPath() {
      return UNIT_PATH;
    }
  }
}
