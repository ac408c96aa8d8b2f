<cib validate-with="pacemaker-4.0" have-quorum="1" dc-uuid="1">
 <configuration>
  <crm_config>
   <cluster_property_set id="options">
    <nvpair id="options-stonith-enabled" name="stonith-enabled" value="false"/>
   </cluster_property_set>
  </crm_config>
  <nodes>
   <node id="1" uname="a"/>
  </nodes>
  <resources>
   <primitive id="web" class="ocf" provider="pacemaker" type="Dummy"/>
  </resources>
  <constraints>
  </constraints>
 </configuration>
 <status>
  <node_state id="1" uname="a" in_ccm="true" crmd="online" join="member" expected="member">
   <transient_attributes id="1">
    <instance_attributes id="status-1">
     <nvpair id="status-1-0" name="fail-count-web#start_0" value="INFINITY"/>
    </instance_attributes>
   </transient_attributes>
   <lrm id="1">
    <lrm_resources>
     <lrm_resource id="web" class="ocf" provider="pacemaker" type="Stateful">
      <lrm_rsc_op id="web_last_failure_0" operation_key="web_start_0" operation="start" transition-magic="0:1;1:0:0:drover" transition-key="1:0:0:drover" call-id="1" rc-code="1" op-status="0" interval="0" last-rc-change="1767225000"/>
      <lrm_rsc_op id="web_last_0" operation_key="web_stop_0" operation="stop" transition-magic="0:0;2:0:0:drover" transition-key="2:0:0:drover" call-id="2" rc-code="0" op-status="0" interval="0" last-rc-change="1767225000"/>
     </lrm_resource>
    </lrm_resources>
   </lrm>
  </node_state>
 </status>
</cib>
