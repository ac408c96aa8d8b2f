# Changes the release of a node of a pair: sourced after `systemd.sh` and `enabled-units.sh`.
# shellcheck shell=bash
is_complete() {
  local status
  status=$(pair status | tr -s ' \n' ' ') && [[ $status == *'Online: [ pcmk1 pcmk2 ]'* && $status != *'no vote'* ]] || ! sleep 1
}
begin_with_last_release() { change_drover_service "$LAB_RUN/nodes/$1/disk/upper/etc" ExecStart= "ExecStart=$FIRST daemon --site /etc/drover/site.yaml"; }
# install_on NODE PROGRAM
install_on() {
  in_node "$1" sed -i "s#^ExecStart=/[^ ]*#ExecStart=$2#" /etc/lab/units/drover.service.d/lab.conf &&
    in_node "$1" systemctl daemon-reload && in_node "$1" systemctl restart drover && sleep 5 && within "$TIMEOUT" is_complete
}
