/**
 * Loads rules and runs them stage by stage. Only this package and its sub-packages use Drools.
 *
 * <p>Each directory below the rules directory is a stage, which is an agenda group in Drools. All
 * rule files together form one DRL package.
 */
@NullMarked
package dev.drover.rules;

import org.jspecify.annotations.NullMarked;
