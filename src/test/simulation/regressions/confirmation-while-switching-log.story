# A confirmation that arrived just after the fencing was acknowledged, but never recorded.
seed 322377, members 2, workers 0, priority-delay, slow-disks
310s power-on n2
480.1s power-loss n2
485.3s cleanup n2 web
480s on "fencing n2 done" confirm-off n2
reaches "fencing * done"
reaches "confirm-off" within 0.1s
reaches "confirms that * is down"
