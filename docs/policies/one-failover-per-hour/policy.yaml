# Limits how often a service fails over.
# This policy adds its rules to the built-in ones, and disables or replaces none of them.

# While a rule fails, resources with this option are neither started nor promoted.
fail-closed: {options: [x-failover-interval]}
