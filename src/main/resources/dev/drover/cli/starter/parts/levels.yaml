%if levels

# If a level fails, the next one is tried.
fencing:
  %each levels
  - {node: ${node}, level: ${level}, devices: [${devices}]}
  %end
%end
