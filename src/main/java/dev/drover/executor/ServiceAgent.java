package dev.drover.executor;

import java.util.function.Consumer;

/**
 * Runs the init script of a service if there is one, or else its systemd unit. Pacemaker uses the
 * same order.
 */
public final class ServiceAgent implements ResourceAgent {

  private final LsbAgent initScripts;
  private final ResourceAgent systemdUnits;

  public ServiceAgent(LsbAgent initScripts, ResourceAgent systemdUnits) {
    this.initScripts = initScripts;
    this.systemdUnits = systemdUnits;
  }

  /** Checks for an init script at each call, because it may have been installed meanwhile. */
  @Override
  public RunningCall start(AgentCall call, Consumer<AgentResult> whenEnded) {
    ResourceAgent agent = initScripts.isInstalled(call.agent()) ? initScripts : systemdUnits;
    return agent.start(call, whenEnded);
  }
}
