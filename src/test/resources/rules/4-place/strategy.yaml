"By default, the node with fewer resources comes first":
  fires:
    given: [{ClusterOption: [placement-strategy, default]}, {NodeCapacity: [n1, licences, 2]}]
    concludes: [{PlacementStrategy: [0, false, COLOCATED_RESOURCES, [CURRENT_NODE_IF_PREFERRED, FEWER_RESOURCES, CURRENT_NODE], [SCORE_FOR_CURRENT_NODE, SCORE_FOR_BEST_NODES]]}]
  silent:
    - changed: {ClusterOption: [placement-strategy, utilization]}

"With strategy utilization, a node needs free capacity, and the one with fewer resources comes first":
  fires:
    given: [{ClusterOption: [placement-strategy, utilization]}]
    concludes: [{PlacementStrategy: [0, true, COLOCATED_RESOURCES, [CURRENT_NODE_IF_PREFERRED, FEWER_RESOURCES, CURRENT_NODE], [SCORE_FOR_CURRENT_NODE, SCORE_FOR_BEST_NODES]]}]
  silent:
    - changed: {ClusterOption: [placement-strategy, balanced]}

"With strategy balanced, a node needs free capacity, and the one with more of it comes first":
  fires:
    given: [{ClusterOption: [placement-strategy, balanced]}]
    concludes: [{PlacementStrategy: [0, true, COLOCATED_RESOURCES, [CURRENT_NODE_IF_PREFERRED, MORE_FREE_CAPACITY, FEWER_RESOURCES, CURRENT_NODE], [SCORE_FOR_CURRENT_NODE, SCORE_FOR_BEST_NODES]]}]
  silent:
    - changed: {ClusterOption: [placement-strategy, utilization]}

"With strategy minimal, a node needs free capacity, and resources use as few nodes as possible":
  fires:
    given: [{ClusterOption: [placement-strategy, minimal]}]
    concludes: [{PlacementStrategy: [0, true, COLOCATED_RESOURCES, [CURRENT_NODE_IF_PREFERRED], [SCORE_FOR_CURRENT_NODE, SCORE_FOR_BEST_NODES]]}]
  silent:
    - changed: {ClusterOption: [placement-strategy, default]}
