nodes: [a
