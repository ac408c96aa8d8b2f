# Keeps services off a node that is fenced again and again.

# While a rule fails, resources with this option are neither started nor promoted.
fail-closed: {options: [x-quarantine]}
