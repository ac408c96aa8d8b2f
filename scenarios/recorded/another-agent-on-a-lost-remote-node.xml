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
   <node id="3" uname="c"/>
  </nodes>
  <resources>
   <primitive id="fencer" class="stonith" type="fence_xvm"/>
   <primitive id="far" class="ocf" provider="pacemaker" type="remote"/>
   <primitive id="mail" class="ocf" provider="pacemaker" type="Dummy"/>
  </resources>
  <constraints>
   <rsc_location id="far-not-from-a" rsc="far" node="a" score="-INFINITY"/>
   <rsc_location id="far-not-from-c" rsc="far" node="c" score="-INFINITY"/>
   <rsc_location id="mail-on-a" rsc="mail" node="a" score="10"/>
  </constraints>
 </configuration>
 <status>
  <node_state id="1" uname="a" in_ccm="true" crmd="online" join="member" expected="member">
  </node_state>
  <node_state id="2" uname="b" in_ccm="false" crmd="offline" join="down" expected="member">
   <lrm id="2">
    <lrm_resources>
     <lrm_resource id="far" class="ocf" provider="pacemaker" type="remote">
      <lrm_rsc_op id="far_last_0" operation_key="far_start_0" operation="start" transition-magic="0:0;1:0:0:drover" transition-key="1:0:0:drover" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1767225000"/>
     </lrm_resource>
    </lrm_resources>
   </lrm>
  </node_state>
  <node_state id="3" uname="c" in_ccm="true" crmd="online" join="member" expected="member">
  </node_state>
  <node_state id="far" uname="far" remote_node="true">
   <lrm id="far">
    <lrm_resources>
     <lrm_resource id="mail" class="ocf" provider="pacemaker" type="Stateful">
      <lrm_rsc_op id="mail_last_0" operation_key="mail_start_0" operation="start" transition-magic="0:0;1:0:0:drover" transition-key="1:0:0:drover" call-id="1" rc-code="0" op-status="0" interval="0" last-rc-change="1767225000"/>
     </lrm_resource>
    </lrm_resources>
   </lrm>
  </node_state>
 </status>
</cib>
