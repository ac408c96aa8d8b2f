/** Checks the sender of a command, and passes the command to its handler or to the leader. */
@NullMarked
package dev.drover.daemon.command.routing;

import org.jspecify.annotations.NullMarked;
