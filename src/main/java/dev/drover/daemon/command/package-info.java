/** Holds what the handlers of commands in the packages below share. */
@NullMarked
package dev.drover.daemon.command;

import org.jspecify.annotations.NullMarked;
