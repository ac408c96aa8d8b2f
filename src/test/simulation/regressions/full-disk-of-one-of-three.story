# One of three disks stays full, and the daemon restarts meanwhile. Its service is left alone.
seed 1, members 3, workers 0
30s fill-disk n3 for 50s
31s kill-service n3 web
50s kill-daemon n3
60s protect n3 web
reaches "cannot write to /data: No space left on device"
reaches "web on *: monitor failed"
reaches "story: 50s kill-daemon"
reaches "the disk works again"
