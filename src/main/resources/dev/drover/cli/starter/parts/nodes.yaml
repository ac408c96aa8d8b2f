%unless watchdogs
nodes: [${nodes}]
%end
%if watchdogs
# Tests and `drover explore` assume these times until a reset, which fit a watchdog timeout of 10 s. Real nodes report their own.
nodes:
  %each watchdogs
  ${node}: {watchdog: 25s}
  %end
%end
witnesses: [${witnesses}]
