<cib validate-with="pacemaker-4.0" have-quorum="1" dc-uuid="1">
 <configuration>
  <crm_config/>
  <nodes>
   <node id="1" uname="a"/>
  </nodes>
  <resources>
   <primitive id="far" class="ocf" provider="pacemaker" type="remote">
    <meta_attributes id="far-meta">
     <nvpair id="far-is-managed" name="is-managed" value="false"/>
    </meta_attributes>
   </primitive>
   <primitive id="web" class="ocf" provider="pacemaker" type="Dummy"/>
   <primitive id="fencer" class="stonith" type="fence_dummy"/>
  </resources>
  <constraints/>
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
     <lrm_resource id="far" class="ocf" provider="pacemaker" type="remote">
      <lrm_rsc_op id="far_last_0" operation_key="far_start_0" operation="start" transition-key="1:0:0:drover" call-id="2" rc-code="0" op-status="0" interval="0" last-rc-change="1767225600"/>
     </lrm_resource>
    </lrm_resources>
   </lrm>
  </node_state>
  <node_state remote_node="true" id="far" uname="far" in_ccm="true" crmd="online" join="member" expected="member" session="connected">
   <transient_attributes id="far">
    <instance_attributes id="far-status">
     <nvpair id="far-shutdown" name="shutdown" value="1767225600"/>
    </instance_attributes>
   </transient_attributes>
   <lrm id="far">
    <lrm_resources>
     <lrm_resource id="web" class="ocf" provider="pacemaker" type="Dummy">
      <lrm_rsc_op id="web_last_0" operation_key="web_start_0" operation="start" transition-key="1:0:0:drover" call-id="2" rc-code="0" op-status="0" interval="0" last-rc-change="1767225600"/>
     </lrm_resource>
    </lrm_resources>
   </lrm>
  </node_state>
 </status>
</cib>
