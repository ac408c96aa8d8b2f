<?xml version="1.0" encoding="utf-8"?>
<service>
  <short>Drover</short>
  <description>Drover is a cluster manager. Its nodes and operators use port 7800, and its members replicate their log on port 7801. Both require a certificate of the cluster. Enable this service on all nodes: members also probe port 7800 of a worker node, to tell a dead daemon from a dead machine.</description>
  <port protocol="tcp" port="7800"/>
  <port protocol="tcp" port="7801"/>
</service>
