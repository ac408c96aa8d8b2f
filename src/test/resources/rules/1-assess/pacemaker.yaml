"Pacemaker must not run on a node of a cluster that replaces it":
  fires:
    given: [{ClusterOption: [pacemaker-migration, finished]}, {PacemakerOnNode: [n1, RUNNING]}]
    concludes:
      - PacemakerConflict:
          - n1
          - "Pacemaker or Corosync runs on this node, so Drover neither manages nor fences: put Pacemaker into maintenance, stop both, and mask them"
          - ssh NODE 'systemctl stop pacemaker pacemaker_remote corosync; systemctl mask pacemaker corosync pacemaker_remote'
  silent:
    - changed: {ClusterOption: [pacemaker-migration, none]}
    - changed: {PacemakerOnNode: [n1, UNMASKED]}

"Pacemaker must be masked on every node before a migration finishes":
  fires:
    given: [{ClusterOption: [pacemaker-migration, started]}, {PacemakerOnNode: [n1, UNMASKED]}]
    concludes:
      - PacemakerConflict:
          - n1
          - Pacemaker or Corosync is not masked on this node, and could start again
          - ssh NODE systemctl mask pacemaker corosync pacemaker_remote
  silent:
    - changed: {ClusterOption: [pacemaker-migration, finished]}
    - changed: {PacemakerOnNode: [n1, STOPPED]}

"Every node must report on Pacemaker, or be confirmed off, before a migration finishes":
  fires:
    given: [{ClusterOption: [pacemaker-migration, started]}, {Node: n1}]
    concludes:
      - PacemakerConflict:
          - n1
          - "this node has not reported that Pacemaker is stopped: start Drover there, or turn it off and confirm that"
          - drover stonith confirm --it-is-off NODE
          - CONFIRM_FENCING
  silent:
    - changed: {ClusterOption: [pacemaker-migration, finished]}
    - with: {PacemakerOnNode: [n1, STOPPED]}

"The services are left to Pacemaker during a migration, and whenever it runs again":
  fires:
    given: [{ClusterOption: [pacemaker-migration, started]}]
    concludes: [{LeftToPacemaker: ""}]
  silent:
    - changed: {ClusterOption: [pacemaker-migration, finished]}

"While the services are left to Pacemaker, every resource is unmanaged":
  fires:
    given: [{LeftToPacemaker: ""}, {Resource: web}]
    concludes: [{Unmanaged: [web, web, true]}]
  silent:
    - without: LeftToPacemaker

"Operators are warned of Pacemaker on a node of a cluster that does not replace it":
  fires:
    given: [{ClusterOption: [pacemaker-migration, none]}, {PacemakerOnNode: [n1, RUNNING]}, {Online: n1}]
    concludes: [{NodeWarning: [n1, "Pacemaker or Corosync runs on this node: a service that both clusters manage can run twice", ""]}]
  silent:
    - changed: {ClusterOption: [pacemaker-migration, started]}
    - changed: {PacemakerOnNode: [n1, UNMASKED]}

"After a migration, operators are warned of a node on which Pacemaker is no longer masked":
  fires:
    given: [{ClusterOption: [pacemaker-migration, finished]}, {PacemakerOnNode: [n1, UNMASKED]}]
    concludes:
      - NodeWarning:
          - n1
          - "Pacemaker or Corosync is not masked on this node: if it starts, Drover stops managing"
          - ssh NODE systemctl mask pacemaker corosync pacemaker_remote
  silent:
    - changed: {ClusterOption: [pacemaker-migration, none]}
    - changed: {PacemakerOnNode: [n1, STOPPED]}
