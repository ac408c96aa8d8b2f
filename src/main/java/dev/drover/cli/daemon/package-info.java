/** The commands that run the daemon of a member, a witness or a worker node. */
@NullMarked
package dev.drover.cli.daemon;

import org.jspecify.annotations.NullMarked;
