# yaml-language-server: $schema=../../docs/schema/scenario.schema.json
scenario: storage-fence-keeps-the-signer
about: >
  Fencing cuts a silent node off from its disks, but leaves its power on. The database moves. The signer needs no disk, so it
  starts elsewhere only when an operator confirms that the node is off.
cluster:
  nodes: [a, b, c]
  witnesses: []
  resources:
    - primitive: peer
      agent: systemd:peer
      options: {x-drover-handover-margin: 5s}
      checks:
        block: {http: "http://127.0.0.1:9000/api/v3", block-time: icon, interval: 2s}
    - primitive: citizen
      agent: systemd:citizen
      checks:
        block: {http: "http://127.0.0.1:9000/api/v3", block-time: icon, interval: 2s}
    - group: store
      members:
        - {primitive: disk, agent: "ocf:heartbeat:Filesystem", parameters: {device: /dev/sdb, directory: /srv, fstype: ext4}}
        - {primitive: db, agent: "systemd:postgresql"}
    - {primitive: disks, agent: "stonith:fence_mpath", options: {provides: unfencing}, parameters: {pcmk_host_list: "a,b,c"}}
  constraints:
    - {colocate: citizen, with: peer, score: -INFINITY, influence: false}
    - {order: [stop citizen, start peer], symmetrical: false}
    - {order: [stop peer, start citizen], symmetrical: false}
    - {locate: peer, on: c, score: 100}
    - {locate: store, on: c, score: 100}
always:
  - never-active-twice: [peer, db]
steps:
  - when:
      - time-passes: 1min
    then:
      - {runs: peer, on: c}
      - {runs: db, on: c}
  - when:
      - stops-answering: c
      - time-passes: 5min
    then:
      - in-order: [fence c, start db]
      - never: start peer
  - when:
      - time-passes: 5min
    then:
      - never: [fence c, start peer]
  - when:
      - loses-power: c
      - confirmed-down: c
      - time-passes: 1min
    then:
      - happens: start peer
