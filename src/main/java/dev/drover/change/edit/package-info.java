/** Changes the text of a cluster file by the words of {@code pcs}, and keeps its comments. */
@NullMarked
package dev.drover.change.edit;

import org.jspecify.annotations.NullMarked;
