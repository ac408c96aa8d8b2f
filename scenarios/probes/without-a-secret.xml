<cib validate-with="pacemaker-4.0" have-quorum="1" dc-uuid="1">
 <configuration>
  <crm_config>
   <cluster_property_set id="options">
      <nvpair id="options-stonith-enabled" name="stonith-enabled" value="false"/>
   </cluster_property_set>
  </crm_config>
  <nodes>
   <node id="1" uname="a"/>
   <node id="2" uname="b"/>
  </nodes>
  <resources>
   <primitive id="web" class="ocf" provider="pacemaker" type="Dummy">
   </primitive>
  </resources>
  <constraints>
   <rsc_location id="web-on-b" rsc="web" node="b" score="100"/>
  </constraints>
 </configuration>
 <status>
  <node_state id="1" uname="a" in_ccm="true" crmd="online" join="member" expected="member">
   <lrm id="1">
    <lrm_resources>
     <lrm_resource id="web" class="ocf" provider="pacemaker" type="Dummy">
      <lrm_rsc_op id="web_last_0" operation_key="web_monitor_0" operation="monitor" crm-debug-origin="drover" transition-magic="11:1;2:0:7:drover" transition-key="2:0:7:drover" call-id="2" rc-code="1" op-status="11" interval="0" last-rc-change="1767225600"/>
     </lrm_resource>
    </lrm_resources>
   </lrm>
  </node_state>
  <node_state id="2" uname="b" in_ccm="true" crmd="online" join="member" expected="member">
   <lrm id="2">
    <lrm_resources>
     <lrm_resource id="web" class="ocf" provider="pacemaker" type="Dummy">
      <lrm_rsc_op id="web_last_0" operation_key="web_monitor_0" operation="monitor" crm-debug-origin="drover" transition-magic="0:0;1:0:0:drover" transition-key="1:0:0:drover" call-id="2" rc-code="0" op-status="0" interval="0" last-rc-change="1767225600"/>
     </lrm_resource>
    </lrm_resources>
   </lrm>
  </node_state>
 </status>
</cib>
