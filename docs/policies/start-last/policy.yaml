# Starts a signer last on its node, and stops it first.
# This policy adds its rules to the built-in ones, and disables or replaces none of them.

# While a rule fails, resources with this option are neither started nor promoted.
fail-closed: {options: [x-start-last]}
