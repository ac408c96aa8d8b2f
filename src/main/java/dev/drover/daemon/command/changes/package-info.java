/** Previews and makes changes of the configuration, the rules and the placement. */
@NullMarked
package dev.drover.daemon.command.changes;

import org.jspecify.annotations.NullMarked;
