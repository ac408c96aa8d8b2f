/**
 * The facts that only earlier releases had. A migrated policy imports those that it names, and gets
 * bridge rules that conclude today's facts from them.
 */
@NullMarked
package dev.drover.rules.migration.fact;

import org.jspecify.annotations.NullMarked;
