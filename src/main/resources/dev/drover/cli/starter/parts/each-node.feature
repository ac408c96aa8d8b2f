Examples:
  | node |
  %each each-node
  | ${node} |
  %end
