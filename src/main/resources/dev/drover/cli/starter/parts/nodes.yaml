nodes: [${nodes}]
witnesses: [${witnesses}]
