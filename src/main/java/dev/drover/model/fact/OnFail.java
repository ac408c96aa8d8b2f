package dev.drover.model.fact;

import java.util.Locale;
import java.util.Optional;

/**
 * Lists the responses to a failure, from the mildest to the most severe. If several failures count,
 * the most severe response is used.
 */
public enum OnFail {
}
