package dev.drover.daemon.command;

/**
 * Carries out one kind of command on the leader, and throws an {@link IllegalArgumentException} if
 * it is invalid.
 */
@FunctionalInterface
public interface LeaderHandler<C> {
  void handle(C command, LeaderCommandContext request);
}
