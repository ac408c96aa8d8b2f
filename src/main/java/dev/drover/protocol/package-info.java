/** Defines the messages between nodes, and encodes messages and log entries as JSON. */
@NullMarked
package dev.drover.protocol;

import org.jspecify.annotations.NullMarked;
