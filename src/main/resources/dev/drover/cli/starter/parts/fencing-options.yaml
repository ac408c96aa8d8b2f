# A lost node is turned off before its services start elsewhere.
fencing-enabled: true
%if fencing-shares-power
x-suppress-fencing-shares-power:
  A machine has only its management controller. Give it two power supplies, or add a switched outlet as a second fencing level.
%end
%if fencing-needs-host
x-suppress-fencing-needs-host:
  Only its hypervisor can fence a machine, so the loss of a host needs an operator. Add a witness, and a watchdog as the last level.
%end
%if watchdogs
# A node that loses the leader is reset by its watchdog, and the others wait for that. Each site file needs `watchdog`.
fencing-watchdog-timeout: -1
%end
