# Leaves failures without a response.
disable:
  - A failed operation leads to what its on-fail option says
  - On-fail fence fences the node where fencing is enabled
  - A failed stop has the node fenced
  - A failed demotion leads to what the promoted monitor's on-fail option says
  - Any other failure leads to a restart
