<cib validate-with="pacemaker-4.0" have-quorum="1" dc-uuid="1">
 <configuration>
  <crm_config>
   <cluster_property_set id="options">
    <nvpair id="options-stonith-enabled" name="stonith-enabled" value="true"/>
   </cluster_property_set>
  </crm_config>
  <nodes>
   <node id="1" uname="a"/>
   <node id="2" uname="b"/>
   <node id="far" uname="far" type="remote"/>
  </nodes>
  <resources>
   <primitive id="far" class="ocf" provider="pacemaker" type="remote">
    <instance_attributes id="far-params">
     <nvpair id="far-reconnect_interval" name="reconnect_interval" value="60s"/>
    </instance_attributes>
    <operations>
     <op id="far-monitor-20s" name="monitor" interval="20s"/>
    </operations>
   </primitive>
   <primitive id="web" class="ocf" provider="pacemaker" type="Dummy">
    <operations>
     <op id="web-monitor-10s" name="monitor" interval="10s"/>
    </operations>
   </primitive>
   <primitive id="fencer" class="stonith" type="fence_dummy">
   </primitive>
  </resources>
  <constraints>
  </constraints>
 </configuration>
 <status>
  <node_state id="1" uname="a" in_ccm="true" crmd="online" join="member" expected="member">
   <lrm id="1">
    <lrm_resources>
     <lrm_resource id="fencer" class="stonith" type="fence_dummy">
      <lrm_rsc_op id="fencer_last_0" operation_key="fencer_start_0" operation="start" crm-debug-origin="drover" transition-magic="0:0;1:0:0:drover" transition-key="1:0:0:drover" call-id="2" rc-code="0" op-status="0" interval="0" last-rc-change="1767225600"/>
     </lrm_resource>
     <lrm_resource id="far" class="ocf" provider="pacemaker" type="remote">
      <lrm_rsc_op id="far_last_0" operation_key="far_start_0" operation="start" crm-debug-origin="drover" transition-magic="0:0;1:0:0:drover" transition-key="1:0:0:drover" call-id="2" rc-code="0" op-status="0" interval="0" last-rc-change="1767225600"/>
      <lrm_rsc_op id="far_last_failure_0" operation_key="far_monitor_20000" operation="monitor" crm-debug-origin="drover" transition-magic="0:1;1:0:0:drover" transition-key="1:0:0:drover" call-id="3" rc-code="1" op-status="0" interval="20000" last-rc-change="1767225600"/>
     </lrm_resource>
     <lrm_resource id="web" class="ocf" provider="pacemaker" type="Dummy">
      <lrm_rsc_op id="web_last_0" operation_key="web_monitor_0" operation="monitor" crm-debug-origin="drover" transition-magic="0:7;1:0:7:drover" transition-key="1:0:7:drover" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1767225600"/>
     </lrm_resource>
    </lrm_resources>
   </lrm>
  </node_state>
  <node_state id="2" uname="b" in_ccm="true" crmd="online" join="member" expected="member">
   <transient_attributes id="2">
    <instance_attributes id="status-2">
     <nvpair id="status-2-count" name="fail-count-far#start_0" value="INFINITY"/>
     <nvpair id="status-2-last" name="last-failure-far#start_0" value="1767225000"/>
    </instance_attributes>
   </transient_attributes>
   <lrm id="2">
    <lrm_resources>
     <lrm_resource id="web" class="ocf" provider="pacemaker" type="Dummy">
      <lrm_rsc_op id="web_last_0" operation_key="web_monitor_0" operation="monitor" crm-debug-origin="drover" transition-magic="0:7;1:0:7:drover" transition-key="1:0:7:drover" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1767225600"/>
     </lrm_resource>
     <lrm_resource id="far" class="ocf" provider="pacemaker" type="remote">
      <lrm_rsc_op id="far_last_0" operation_key="far_stop_0" operation="stop" crm-debug-origin="drover" transition-magic="0:0;1:0:0:drover" transition-key="1:0:0:drover" call-id="3" rc-code="0" op-status="0" interval="0" last-rc-change="1767225000"/>
      <lrm_rsc_op id="far_last_failure_0" operation_key="far_start_0" operation="start" crm-debug-origin="drover" transition-magic="0:1;1:0:0:drover" transition-key="1:0:0:drover" call-id="2" rc-code="1" op-status="0" interval="0" last-rc-change="1767225000"/>
     </lrm_resource>
     <lrm_resource id="fencer" class="stonith" type="fence_dummy">
      <lrm_rsc_op id="fencer_last_0" operation_key="fencer_monitor_0" operation="monitor" crm-debug-origin="drover" transition-magic="0:7;1:0:7:drover" transition-key="1:0:7:drover" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1767225600"/>
     </lrm_resource>
    </lrm_resources>
   </lrm>
  </node_state>
  <node_state remote_node="true" id="far" uname="far" in_ccm="true" crm-debug-origin="drover">
   <lrm id="far">
    <lrm_resources>
     <lrm_resource id="web" class="ocf" provider="pacemaker" type="Dummy">
      <lrm_rsc_op id="web_last_0" operation_key="web_start_0" operation="start" crm-debug-origin="drover" transition-magic="0:0;1:0:0:drover" transition-key="1:0:0:drover" call-id="2" rc-code="0" op-status="0" interval="0" last-rc-change="1767225600"/>
     </lrm_resource>
    </lrm_resources>
   </lrm>
  </node_state>
 </status>
</cib>
