/** Answers the tools of resource agents. */
@NullMarked
package dev.drover.daemon.command.agents;

import org.jspecify.annotations.NullMarked;
