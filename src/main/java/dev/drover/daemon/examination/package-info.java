/**
 * Has each node examine what it could take over, and its way to fencing. The leader asks, and
 * replicates only the faults; the rules decide what they mean.
 */
@NullMarked
package dev.drover.daemon.examination;

import org.jspecify.annotations.NullMarked;
