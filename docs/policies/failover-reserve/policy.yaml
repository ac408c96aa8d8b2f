# Starts a service only if enough memory remains for the loss of a node.

# While a rule fails, resources with this option are neither started nor promoted.
fail-closed: {options: [x-keep-reserve]}
