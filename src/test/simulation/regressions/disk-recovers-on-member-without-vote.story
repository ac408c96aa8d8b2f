# The disk of a member without a vote recovers. The leader no longer announced itself there, and the member stopped its services.
seed 3920048, members 2, workers 2, remote-node, guest-node, spare-machines
70s read-only-disk n2 for 215s
70.6s change-nodes p1 add
reaches "continues without the vote of *: * cannot write to /data: Read-only file"
reaches "the disk works again"
