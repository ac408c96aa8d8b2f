/** Forwards and carries out the commands of operators and resource agents. */
@NullMarked
package dev.drover.daemon.command;

import org.jspecify.annotations.NullMarked;
