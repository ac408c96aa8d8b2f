# Lets the last members of a group fail independently of each other.
# This policy adds its rules to the built-in ones, and disables or replaces none of them.

# While a rule fails, resources with this option are neither started nor promoted.
fail-closed: {options: [x-main]}
