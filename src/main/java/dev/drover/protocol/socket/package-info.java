/** The Unix socket over which commands reach the daemon of the same machine, without TLS. */
@NullMarked
package dev.drover.protocol.socket;

import org.jspecify.annotations.NullMarked;
