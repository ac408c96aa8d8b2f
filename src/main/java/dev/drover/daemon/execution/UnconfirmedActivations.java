package dev.drover.daemon.execution;

import dev.drover.protocol.OperationAssignment;
import java.util.List;

/**
 * Port: keeps the starts and promotions whose result the next daemon of this machine can establish
 * with a monitor. Otherwise a result that is lost with its daemon would restart a healthy service.
 *
 * <p>All methods must be called on the event loop.
 */
public interface UnconfirmedActivations {
  /** Keeps nothing. */
  UnconfirmedActivations NONE =
      new UnconfirmedActivations() {
        @Override
        public List<OperationAssignment> all() {
          return List.of();
        }

        @Override
        public void keep(OperationAssignment activation) {}

        @Override
        public void forget(String resource) {}

        @Override
        public void confirm(OperationAssignment ended) {}
      };

  /** Returns what this daemon or an earlier one has kept since the machine was booted. */
  List<OperationAssignment> all();

  /** Keeps an operation in place of any other one of its resource. */
  void keep(OperationAssignment activation);

  /** Forgets the operation of a resource, if there is one. */
  void forget(String resource);

  /** Forgets an operation if it is kept, because a leader has recorded its result. */
  void confirm(OperationAssignment ended);
}
