/** The Unix socket over which commands reach the daemon of the same machine, without TLS. */
@NullMarked
package dev.drover.daemon.command.socket;

import org.jspecify.annotations.NullMarked;
