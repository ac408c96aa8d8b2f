/** Reads the configuration file of Corosync. */
@NullMarked
package dev.drover.format.corosync;

import org.jspecify.annotations.NullMarked;
