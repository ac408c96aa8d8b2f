# With `x-drover-refuse-foreign-starts`, systemd refuses a second validator on a backup that has no daemon, and on one that boots.
seed 1, members 2, workers 0, priority-delay, validator, unit, guarded-unit
55s protect host web
60s shut-down bystander
70s foreign-start bystander web
70.1s expect-absent bystander web
75s power-loss bystander for 10s
85.5s foreign-start bystander web
85.6s expect-absent bystander web
reaches "systemd refuses to start web"
reaches "power on"
reaches "systemd refuses to start web"
