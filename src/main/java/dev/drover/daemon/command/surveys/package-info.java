/** Asks the nodes about their agents, checks and devices. */
@NullMarked
package dev.drover.daemon.command.surveys;

import org.jspecify.annotations.NullMarked;
