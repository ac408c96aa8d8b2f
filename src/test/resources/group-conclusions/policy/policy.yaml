# Adds the rules of this directory to the built-in ones.
