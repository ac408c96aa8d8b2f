# Restarts clients when their database gets a new primary.
# This policy adds its rules to the built-in ones, and disables or replaces none of them.
