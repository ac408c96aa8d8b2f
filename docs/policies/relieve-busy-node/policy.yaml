# Moves one service at a time off a node that stays busy.

# While a rule fails, resources with this option are neither started nor promoted.
fail-closed: {options: [x-movable]}
