<cib validate-with="pacemaker-4.0" have-quorum="0" dc-uuid="1">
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
    <operations>
     <op id="far-monitor-20s" name="monitor" interval="20s"/>
    </operations>
   </primitive>
   <primitive id="web" class="ocf" provider="pacemaker" type="Dummy">
    <meta_attributes id="web-meta">
     <nvpair id="web-target-role" name="target-role" value="Stopped"/>
    </meta_attributes>
    <operations>
     <op id="web-monitor-10s" name="monitor" interval="10s"/>
    </operations>
   </primitive>
   <clone id="db-clone">
    <meta_attributes id="db-clone-meta">
     <nvpair id="db-clone-promotable" name="promotable" value="true"/>
     <nvpair id="db-clone-promoted-max" name="promoted-max" value="1"/>
     <nvpair id="db-clone-target-role" name="target-role" value="Unpromoted"/>
    </meta_attributes>
    <primitive id="db" class="ocf" provider="pacemaker" type="Stateful">
    </primitive>
   </clone>
   <primitive id="fencer" class="stonith" type="fence_dummy">
   </primitive>
  </resources>
  <constraints>
  </constraints>
 </configuration>
 <status>
  <node_state id="1" uname="a" in_ccm="false" crmd="offline" join="down" expected="member">
   <lrm id="1">
    <lrm_resources>
     <lrm_resource id="far" class="ocf" provider="pacemaker" type="remote">
      <lrm_rsc_op id="far_last_0" operation_key="far_start_0" operation="start" crm-debug-origin="drover" transition-magic="0:0;1:0:0:drover" transition-key="1:0:0:drover" call-id="2" rc-code="0" op-status="0" interval="0" last-rc-change="1767225600"/>
     </lrm_resource>
    </lrm_resources>
   </lrm>
  </node_state>
  <node_state id="2" uname="b" in_ccm="true" crmd="online" join="member" expected="member">
   <lrm id="2">
    <lrm_resources>
     <lrm_resource id="fencer" class="stonith" type="fence_dummy">
      <lrm_rsc_op id="fencer_last_0" operation_key="fencer_start_0" operation="start" crm-debug-origin="drover" transition-magic="0:0;1:0:0:drover" transition-key="1:0:0:drover" call-id="2" rc-code="0" op-status="0" interval="0" last-rc-change="1767225600"/>
     </lrm_resource>
     <lrm_resource id="web" class="ocf" provider="pacemaker" type="Dummy">
      <lrm_rsc_op id="web_last_0" operation_key="web_monitor_0" operation="monitor" crm-debug-origin="drover" transition-magic="0:7;1:0:7:drover" transition-key="1:0:7:drover" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1767225600"/>
     </lrm_resource>
     <lrm_resource id="db" class="ocf" provider="pacemaker" type="Stateful">
      <lrm_rsc_op id="db_last_0" operation_key="db_monitor_0" operation="monitor" crm-debug-origin="drover" transition-magic="0:7;1:0:7:drover" transition-key="1:0:7:drover" call-id="1" rc-code="7" op-status="0" interval="0" last-rc-change="1767225600"/>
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
     <lrm_resource id="db" class="ocf" provider="pacemaker" type="Stateful">
      <lrm_rsc_op id="db_last_0" operation_key="db_promote_0" operation="promote" crm-debug-origin="drover" transition-magic="0:0;1:0:0:drover" transition-key="1:0:0:drover" call-id="3" rc-code="0" op-status="0" interval="0" last-rc-change="1767225600"/>
     </lrm_resource>
    </lrm_resources>
   </lrm>
  </node_state>
 </status>
</cib>
