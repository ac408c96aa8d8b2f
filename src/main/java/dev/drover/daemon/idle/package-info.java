/** Uses the time in which nothing happens: warms up the code of a failover, and returns memory. */
@NullMarked
package dev.drover.daemon.idle;

import org.jspecify.annotations.NullMarked;
