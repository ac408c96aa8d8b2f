# Lets a signer wait after fencing.
# This policy adds its rules to the built-in ones, and disables or replaces none of them.
