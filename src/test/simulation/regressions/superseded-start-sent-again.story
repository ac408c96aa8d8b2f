# A start is lost with a link, and the resource is moved back. When the link returned, the start was sent again.
seed 1, members 3, workers 0, two-links
60s move leader web
90s on assignment drop-received subject 0 for 20s
90s move n3 web
91.5s move leader web
