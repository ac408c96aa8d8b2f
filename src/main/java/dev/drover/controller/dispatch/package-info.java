/** Holds the state and the events that wait for replication, and the way out of the controller. */
@NullMarked
package dev.drover.controller.dispatch;

import org.jspecify.annotations.NullMarked;
