# Guards no fix: the steps missed the situation below with this seed and the next four.
# A daemon restarted twice after an interrupted stop, on a full disk. A probe then listed the stopped service as failed.
seed 402383, members 4, workers 0, two-links, promotable, slow-disks
270s on assignment cut-link subject used for 3.7s
270s on fault fill-disk subject for 19.3s
270.1s shut-down n1 for 0.6s
