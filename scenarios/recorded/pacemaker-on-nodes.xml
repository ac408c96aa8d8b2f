<cib validate-with="pacemaker-4.0" have-quorum="1" dc-uuid="1">
 <configuration>
  <crm_config>
   <cluster_property_set id="options">
    <nvpair id="options-stonith-enabled" name="stonith-enabled" value="false"/>
    <nvpair id="options-pacemaker-migration" name="pacemaker-migration" value="started"/>
   </cluster_property_set>
  </crm_config>
  <nodes>
   <node id="1" uname="a"/>
   <node id="2" uname="b"/>
   <node id="3" uname="c"/>
  </nodes>
  <resources>
   <primitive id="web" class="ocf" provider="pacemaker" type="Dummy"/>
  </resources>
  <constraints/>
 </configuration>
 <status>
  <node_state id="1" uname="a" in_ccm="true" crmd="online" join="member" expected="member" pacemaker="running"/>
  <node_state id="2" uname="b" in_ccm="true" crmd="online" join="member" expected="member" pacemaker="unmasked"/>
  <node_state id="3" uname="c" in_ccm="true" crmd="online" join="member" expected="member"/>
 </status>
</cib>
