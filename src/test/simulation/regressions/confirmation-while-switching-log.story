# A confirmation that arrived just after the fencing was acknowledged, but never recorded.
seed 322377, members 2, workers 0, priority-delay, slow-disks
310s power-on n2
480.1s power-loss n2
485.3s cleanup n2 web
497.8s confirm-off n2
