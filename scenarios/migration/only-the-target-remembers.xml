<cib validate-with="pacemaker-4.0" have-quorum="1" dc-uuid="3">
 <configuration>
  <crm_config>
   <cluster_property_set id="options">
    <nvpair id="options-stonith-enabled" name="stonith-enabled" value="false"/>
   </cluster_property_set>
  </crm_config>
  <nodes>
   <node id="1" uname="a"/>
   <node id="2" uname="b"/>
   <node id="3" uname="c"/>
  </nodes>
  <resources>
   <primitive id="vm" class="ocf" provider="pacemaker" type="Dummy">
    <meta_attributes id="vm-meta">
     <nvpair id="vm-allow-migrate" name="allow-migrate" value="true"/>
    </meta_attributes>
   </primitive>
  </resources>
  <constraints>
   <rsc_location id="vm-on-c" rsc="vm" node="c" score="50"/>
  </constraints>
 </configuration>
 <status>
  <node_state id="1" uname="a" in_ccm="true" crmd="online" join="member" expected="member">
   <lrm id="1">
    <lrm_resources>
     <lrm_resource id="vm" class="ocf" provider="pacemaker" type="Dummy">
      <lrm_rsc_op id="vm_last_0" operation_key="vm_monitor_0" operation="monitor" transition-magic="0:7;1:0:7:drover" transition-key="1:0:7:drover" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1767225000"/>
     </lrm_resource>
    </lrm_resources>
   </lrm>
  </node_state>
  <node_state id="2" uname="b" in_ccm="true" crmd="online" join="member" expected="member">
   <lrm id="2">
    <lrm_resources>
     <lrm_resource id="vm" class="ocf" provider="pacemaker" type="Dummy">
      <lrm_rsc_op id="vm_last_0" operation_key="vm_migrate_from_0" operation="migrate_from" transition-magic="-1:193;1:0:0:drover" transition-key="1:0:0:drover" call-id="-1" rc-code="193" op-status="-1" interval="0" last-rc-change="1767225100" migrate_source="a" migrate_target="b"/>
     </lrm_resource>
    </lrm_resources>
   </lrm>
  </node_state>
  <node_state id="3" uname="c" in_ccm="true" crmd="online" join="member" expected="member">
   <lrm id="3">
    <lrm_resources>
     <lrm_resource id="vm" class="ocf" provider="pacemaker" type="Dummy">
      <lrm_rsc_op id="vm_last_0" operation_key="vm_monitor_0" operation="monitor" transition-magic="0:7;1:0:7:drover" transition-key="1:0:7:drover" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1767225000"/>
     </lrm_resource>
    </lrm_resources>
   </lrm>
  </node_state>
 </status>
</cib>
