# Messages are lost while a new leader takes over. (Corosync release 3.1.6)
seed 1, members 3, workers 0, group, promotable
59s on election lose-packets subject for 30s
60s power-loss leader for 15s
reaches "story: 59s on election lose-packets"
reaches "agent: promote db"
