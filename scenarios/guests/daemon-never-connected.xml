<cib validate-with="pacemaker-4.0" have-quorum="1" dc-uuid="1">
 <configuration>
  <crm_config/>
  <nodes>
   <node id="1" uname="a"/>
  </nodes>
  <resources>
   <primitive id="machine" class="ocf" provider="heartbeat" type="VirtualDomain">
    <meta_attributes id="machine-meta">
     <nvpair id="machine-remote-node" name="remote-node" value="vm"/>
    </meta_attributes>
   </primitive>
   <primitive id="web" class="ocf" provider="pacemaker" type="Dummy"/>
   <primitive id="fencer" class="stonith" type="fence_dummy"/>
  </resources>
  <constraints>
   <rsc_location id="web-on-vm" rsc="web" node="vm" score="100"/>
  </constraints>
 </configuration>
 <status>
  <node_state id="1" uname="a" in_ccm="true" crmd="online" join="member" expected="member">
   <lrm id="1">
    <lrm_resources>
     <lrm_resource id="fencer" class="stonith" type="fence_dummy">
      <lrm_rsc_op id="fencer_last_0" operation_key="fencer_start_0" operation="start" transition-key="1:0:0:drover" call-id="2" rc-code="0" op-status="0" interval="0" last-rc-change="1767225600"/>
     </lrm_resource>
     <lrm_resource id="web" class="ocf" provider="pacemaker" type="Dummy">
      <lrm_rsc_op id="web_last_0" operation_key="web_monitor_0" operation="monitor" transition-key="1:0:7:drover" call-id="2" rc-code="7" op-status="0" interval="0" last-rc-change="1767225600"/>
     </lrm_resource>
    </lrm_resources>
   </lrm>
  </node_state>
  <node_state remote_node="true" id="vm" uname="vm" session="absent" connection-timed-out="1">
  </node_state>
 </status>
</cib>
