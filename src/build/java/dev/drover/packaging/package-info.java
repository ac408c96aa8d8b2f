/** Writes the RPM and the documents about libraries; {@code packaging/stage} lists all files. */
@NullMarked
package dev.drover.packaging;

import org.jspecify.annotations.NullMarked;
