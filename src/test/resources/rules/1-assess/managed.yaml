"A resource with is-managed off is unmanaged":
  fires:
    given:
      - Resource: {id: "web:0", baseName: web, options: {is-managed: false}}
      - ClusterOption: [maintenance-mode, false]
    concludes:
      - Unmanaged: ["web:0", web, false]
  silent:
    - changed: {Resource: {options: {is-managed: true}}}
    - changed: {Resource: {options: {}}}
    - changed: {Resource: {options: {is-managed: false, maintenance: true}}}
    - changed: {ClusterOption: [maintenance-mode, true]}

"A resource with maintenance on is unmanaged":
  fires:
    given:
      - Resource: {id: web, options: {maintenance: true}}
    concludes:
      - Unmanaged: [web, web, true]
  silent:
    - changed: {Resource: {options: {maintenance: false}}}

"With maintenance-mode on, every resource is unmanaged":
  fires:
    given:
      - ClusterOption: [maintenance-mode, true]
      - Resource: web
    concludes:
      - Unmanaged: [web, web, true]
  silent:
    - changed: {ClusterOption: [maintenance-mode, false]}

"A removed resource is unmanaged where stop-removed-resources is off":
  fires:
    given:
      - ClusterOption: [stop-removed-resources, false]
      - Resource: {id: web, removed: true}
    concludes:
      - Unmanaged: [web, web, false]
  silent:
    - changed: {ClusterOption: [stop-removed-resources, true]}
    - changed: {Resource: {removed: false}}
    - changed: {Resource: {parent: web-clone}}

"An unmanaged resource is not started, stopped or moved":
  fires:
    given: [{Unmanaged: [web, web, true]}]
    concludes: [{ManagementSuspended: [web, true]}]
  silent:
    - without: Unmanaged

"A resource that runs on a node in maintenance is not started, stopped or moved":
  fires:
    given: [{InMaintenance: n1}, {Active: [web, n1, STARTED]}]
    concludes: [{ManagementSuspended: [web, true]}]
  silent:
    - changed: {InMaintenance: n2}
    - with: {StopsInsteadOfFencing: [web, n1]}

"A blocked resource is not started, stopped or moved":
  fires:
    given: [{Blocked: [web, being multiply active]}]
    concludes: [{ManagementSuspended: [web, false]}]
  silent:
    - without: Blocked

"With maintenance-mode on, the whole cluster is in maintenance":
  fires:
    given: [{ClusterOption: [maintenance-mode, true]}]
    concludes: [{ClusterManagement: maintenance}]
  silent:
    - changed: {ClusterOption: {value: false}}

"While the services are left to Pacemaker, the whole cluster is in maintenance":
  fires:
    given: [{LeftToPacemaker: ""}]
    concludes: [{ClusterManagement: maintenance}]
  silent:
    - without: LeftToPacemaker

"With stop-all-resources on and no maintenance, the whole cluster is kept stopped":
  fires:
    given: [{ClusterOption: [stop-all-resources, true]}, {ClusterOption: [maintenance-mode, false]}]
    concludes: [{ClusterManagement: stopped}]
  silent:
    - without: {ClusterOption: [stop-all-resources, true]}
    - without: {ClusterOption: [maintenance-mode, false]}
