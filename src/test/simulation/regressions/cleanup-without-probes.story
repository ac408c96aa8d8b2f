# Nothing probed the healthy service after its cleanup, so it started on the other node as well.
seed 1, members 2, workers 0
30s configure n1 validator+enable-startup-probes=false+prefer=n1
50s protect n2 web
60s cleanup n1 web
reaches "cleanup of web"
reaches "web on *: probe found the resource running"
