package dev.drover.format.foreign;

/**
 * What a file of another program has turned out to be.
 *
 * @param description the words after "found"
 * @param suggestion the text after {@code hint:}
 */
record Recognition(String description, String suggestion) {}
