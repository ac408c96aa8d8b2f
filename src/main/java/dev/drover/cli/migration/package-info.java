/** The commands that take the services of a running Pacemaker cluster over, and hand them back. */
@NullMarked
package dev.drover.cli.migration;

import org.jspecify.annotations.NullMarked;
