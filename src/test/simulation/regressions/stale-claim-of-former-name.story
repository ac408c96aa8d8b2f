# The claim of a former name was never released, and kept web down when that name returned.
seed 1, members 3, workers 0, watchdogs
60s configure n2 maintenance-mode=true
65s shut-down n1 for 20s
72s configure n2 maintenance-mode=true+rename+parameters=3
100s configure n2 rename+parameters=3
200s shut-down n1 for 300s
202s configure-for-good n2 base
300s expect-running n2 web
reaches "web-b on *: probe found the resource running"
reaches "story: 200s shut-down"
reaches "web-b on *: stop requested"
