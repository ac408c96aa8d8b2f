<cib validate-with="pacemaker-4.0" have-quorum="1" dc-uuid="1">
 <configuration>
  <crm_config>
   <cluster_property_set id="options">
    <nvpair id="no-fencing" name="stonith-enabled" value="false"/>
   </cluster_property_set>
  </crm_config>
  <nodes>
   <node id="1" uname="a"/>
   <node id="2" uname="b"/>
  </nodes>
  <resources>
   <primitive id="vm" class="ocf" provider="pacemaker" type="Dummy"/>
  </resources>
  <constraints>
   <rsc_location id="vm-on-a" rsc="vm" node="a" score="10" resource-discovery="never"/>
   <rsc_location id="vm-on-b" rsc="vm" node="b" score="0" resource-discovery="never"/>
  </constraints>
 </configuration>
 <status>
  <node_state id="1" uname="a" in_ccm="true" crmd="online" join="member" expected="member">
   <lrm id="1">
    <lrm_resources>
     <lrm_resource id="vm" class="ocf" provider="pacemaker" type="Dummy">
      <lrm_rsc_op id="vm_last_failure_0" operation_key="vm_migrate_to_0" operation="migrate_to" transition-magic="0:1;1:0:0:drover" transition-key="1:0:0:drover" call-id="3" rc-code="1" op-status="0" interval="0" last-rc-change="1767225600" migrate_source="a" migrate_target="b"/>
      <lrm_rsc_op id="vm_last_0" operation_key="vm_monitor_0" operation="monitor" transition-magic="0:7;1:0:7:drover" transition-key="1:0:7:drover" call-id="4" rc-code="7" op-status="0" interval="0" last-rc-change="1767225600"/>
     </lrm_resource>
    </lrm_resources>
   </lrm>
  </node_state>
  <node_state id="2" uname="b" in_ccm="true" crmd="online" join="member" expected="member"/>
 </status>
</cib>
