%if timer
# A job that fails is only reported, and counts as no failure of its timer.
%end
%if hosts
# A failure counts for an hour. After the third on a node, the service pauses before each restart.
options: {migration-threshold: 3, failure-timeout: 1h}
%end
%unless hosts
# A failure counts for an hour. After the third on a node, the service moves.
  %if drbd
options: {migration-threshold: 3, failure-timeout: 1h}
  %end
  %unless drbd
options: {failure-timeout: 1h}
  %end
%end
