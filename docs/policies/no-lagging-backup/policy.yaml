# Keeps a signer off nodes whose block height lags.
# This policy adds its rules to the built-in ones, and disables or replaces none of them.

# While a rule fails, resources with this option are neither started nor promoted.
fail-closed: {options: [x-max-lag]}
