<cib validate-with="pacemaker-3.9" crm_feature_set="3.19.0" epoch="1" num_updates="0" admin_epoch="0" have-quorum="1">
  <configuration>
    <crm_config>
      <cluster_property_set id="options"><nvpair id="fencing" name="stonith-enabled" value="false"/></cluster_property_set>
    </crm_config>
    <nodes><node id="1" uname="a"/></nodes>
    <resources>
      <clone id="caches"><primitive id="cache" class="ocf" provider="pacemaker" type="Dummy"/></clone>
    </resources>
    <constraints/>
  </configuration>
  <status>
    <node_state id="1" uname="a" in_ccm="true" crmd="online" join="member" expected="member">
      <lrm id="1">
        <lrm_resources>
          <lrm_resource id="cache:1" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="cache:1_last_0" operation="monitor" interval="0" call-id="1" op-status="0" rc-code="7"
              transition-key="1:1:7:leader" op-digest="0123456789abcdef0123456789abcdef"/>
          </lrm_resource>
          <lrm_resource id="cache:0" class="ocf" provider="pacemaker" type="Dummy">
            <lrm_rsc_op id="cache:0_last_0" operation="start" interval="0" call-id="2" op-status="0" rc-code="0"
              transition-key="2:2:0:leader" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
  </status>
</cib>
