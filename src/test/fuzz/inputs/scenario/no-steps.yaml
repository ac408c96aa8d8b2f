scenario: s
cluster: {nodes: [a]}
