<cib validate-with="pacemaker-4.0" have-quorum="1" dc-uuid="1">
 <configuration>
  <crm_config/>
  <nodes>
   <node id="1" uname="a"/>
   <node id="2" uname="b"/>
  </nodes>
  <resources>
   <primitive id="power" class="stonith" type="fence_dummy"/>
   <clone id="followers">
    <primitive id="follower" class="systemd" type="follower"/>
   </clone>
  </resources>
  <constraints/>
 </configuration>
 <status>
  <node_state id="1" uname="a" in_ccm="true" crmd="online" join="member" expected="member"/>
  <node_state id="2" uname="b" in_ccm="true" crmd="online" join="member" expected="member"/>
  <drover_memory>
   <tracked that="#signing-follower-follower" of="b" holds="true">
    <began at-ms="1767225600000"/>
   </tracked>
  </drover_memory>
 </status>
</cib>
