/** Creates the certificates and site files of a cluster, and installs them on its nodes. */
@NullMarked
package dev.drover.setup;

import org.jspecify.annotations.NullMarked;
