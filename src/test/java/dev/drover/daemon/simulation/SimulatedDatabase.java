package dev.drover.daemon.simulation;

import dev.drover.executor.AgentCall;
import dev.drover.executor.signer.DatabaseInspector;
import dev.drover.model.signer.DataDirectory;
import dev.drover.model.status.DatabaseUse;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;

/** The directories in which the signer and the follower of one machine keep the chain. */
public final class SimulatedDatabase implements DatabaseInspector {
  public static final String OTHER_DIRECTORY = "/srv/copy";

  /** Whether the daemon may not look at the files of the clients. */
  public boolean isHidden;

  /** Whether the signer votes without a record, because there is no room for it. */
  public boolean isFull;

  private final SimulatedMachine machine;
  private boolean isFollowerElsewhere;
  private boolean isSignerElsewhere;

  /** The newest block of the signer's database, while the follower adds to another one. */
  private OptionalLong heightOfSigner = OptionalLong.empty();

  SimulatedDatabase(SimulatedMachine machine) {
    this.machine = machine;
  }

  /** Gives the follower a copy of the database in another directory. */
  public void moveFollower(SimulatedChain chain) {
    isFollowerElsewhere = true;
    heightOfSigner = OptionalLong.of(chain.heightOn(machine.name));
  }

  /** Does the same for the signer. */
  public void moveSigner(SimulatedChain chain) {
    isSignerElsewhere = true;
    heightOfSigner = OptionalLong.of(chain.heightOn(machine.name));
  }

  /** Lets both clients use the follower's database in the configured directory. */
  public void repair() {
    isFollowerElsewhere = false;
    isSignerElsewhere = false;
    heightOfSigner = OptionalLong.empty();
  }

  /** Lets a signer that has just started continue at the end of its own database. */
  void openForSigner(SimulatedChain chain) {
    heightOfSigner.ifPresent(height -> chain.setHeight(machine.name, height));
    heightOfSigner = OptionalLong.empty();
  }

  @Override
  public Inspection of(AgentCall monitor, DataDirectory directory) {
    String service = ClusterFile.serviceOf(monitor.resource());
    return () -> CompletableFuture.completedFuture(findUse(service));
  }

  @Override
  public CompletableFuture<Boolean> isFull(DataDirectory directory) {
    return CompletableFuture.completedFuture(isFull);
  }

  private DatabaseUse findUse(String service) {
    if (isHidden || !machine.services.state(service).isActive()) {
      return DatabaseUse.unknown("the daemon finds none of its processes");
    }
    boolean isElsewhere = machine.signer.canSign() ? isSignerElsewhere : isFollowerElsewhere;
    return isElsewhere ? DatabaseUse.elsewhere(OTHER_DIRECTORY) : DatabaseUse.CONFIRMED;
  }
}
