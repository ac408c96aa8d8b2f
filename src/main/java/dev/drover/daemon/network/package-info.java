/** Observes whether a member has the clients' network, and reports that to the leader. */
@NullMarked
package dev.drover.daemon.network;

import org.jspecify.annotations.NullMarked;
