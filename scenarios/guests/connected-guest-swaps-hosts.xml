<cib validate-with="pacemaker-4.0" have-quorum="1" dc-uuid="1">
 <configuration>
  <crm_config/>
  <nodes>
   <node id="1" uname="a"/>
   <node id="2" uname="b"/>
  </nodes>
  <resources>
   <primitive id="machine" class="ocf" provider="heartbeat" type="VirtualDomain">
    <meta_attributes id="machine-meta">
     <nvpair id="machine-remote-node" name="remote-node" value="vm"/>
     <nvpair id="machine-allow-migrate" name="allow-migrate" value="true"/>
    </meta_attributes>
   </primitive>
   <primitive id="other" class="ocf" provider="heartbeat" type="VirtualDomain">
    <meta_attributes id="other-meta">
     <nvpair id="other-allow-migrate" name="allow-migrate" value="true"/>
    </meta_attributes>
   </primitive>
   <primitive id="web" class="ocf" provider="pacemaker" type="Dummy"/>
   <primitive id="fencer" class="stonith" type="fence_dummy"/>
  </resources>
  <constraints>
   <rsc_location id="machine-on-b" rsc="machine" node="b" score="100"/>
   <rsc_location id="web-on-vm" rsc="web" node="vm" score="100"/>
   <rsc_location id="other-not-on-vm" rsc="other" node="vm" score="-INFINITY" resource-discovery="never"/>
   <rsc_colocation id="apart" rsc="other" with-rsc="machine" score="-INFINITY"/>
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
     <lrm_resource id="machine" class="ocf" provider="heartbeat" type="VirtualDomain">
      <lrm_rsc_op id="machine_last_0" operation_key="machine_start_0" operation="start" transition-key="1:0:0:drover" call-id="2" rc-code="0" op-status="0" interval="0" last-rc-change="1767225600"/>
     </lrm_resource>
     <lrm_resource id="vm" class="ocf" provider="pacemaker" type="remote">
      <lrm_rsc_op id="vm_last_0" operation_key="vm_start_0" operation="start" transition-key="1:0:0:drover" call-id="2" rc-code="0" op-status="0" interval="0" last-rc-change="1767225600"/>
     </lrm_resource>
    </lrm_resources>
   </lrm>
  </node_state>
  <node_state id="2" uname="b" in_ccm="true" crmd="online" join="member" expected="member">
   <lrm id="2">
    <lrm_resources>
     <lrm_resource id="other" class="ocf" provider="heartbeat" type="VirtualDomain">
      <lrm_rsc_op id="other_last_0" operation_key="other_start_0" operation="start" transition-key="1:0:0:drover" call-id="2" rc-code="0" op-status="0" interval="0" last-rc-change="1767225600"/>
     </lrm_resource>
    </lrm_resources>
   </lrm>
  </node_state>
  <node_state remote_node="true" id="vm" uname="vm" in_ccm="true" crmd="online" join="member" expected="member" session="connected">
   <lrm id="vm">
    <lrm_resources>
     <lrm_resource id="web" class="ocf" provider="pacemaker" type="Dummy">
      <lrm_rsc_op id="web_last_0" operation_key="web_start_0" operation="start" transition-key="1:0:0:drover" call-id="2" rc-code="0" op-status="0" interval="0" last-rc-change="1767225600"/>
     </lrm_resource>
    </lrm_resources>
   </lrm>
  </node_state>
 </status>
</cib>
