# The older link fails in one direction just before a start is assigned. The start was never repeated.
seed 1, members 3, workers 0, two-links
60s move leader web
90s on assignment drop-received n3 0
90s move n3 web
