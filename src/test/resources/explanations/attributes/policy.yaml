# Adds rules to the built-in ones, and disables none.
