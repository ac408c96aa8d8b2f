/** Shows operators the state of the cluster, and how it came about. */
@NullMarked
package dev.drover.daemon.command.reports;

import org.jspecify.annotations.NullMarked;
