/** The safety gate, which keeps a service from running on more nodes than configured. */
@NullMarked
package dev.drover.controller.gate;

import org.jspecify.annotations.NullMarked;
