/**
 * Explains decisions in words, by the rules, scores and dependencies that led to them. A decision
 * is made again for that, and recorded. So other decisions lose no time.
 */
@NullMarked
package dev.drover.explanation;

import org.jspecify.annotations.NullMarked;
