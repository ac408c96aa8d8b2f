<cib validate-with="pacemaker-3.9" crm_feature_set="3.16.1" admin_epoch="0" epoch="1" num_updates="0" have-quorum="1" dc-uuid="a">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="cib-bootstrap-options-stonith-enabled" name="stonith-enabled" value="false"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="a" uname="a"/>
    </nodes>
    <resources>
      <bundle id="proxy">
        <podman image="proxy:1" replicas="1"/>
        <network ip-range-start="192.0.2.10"/>
      </bundle>
    </resources>
    <constraints/>
  </configuration>
  <status>
    <node_state id="a" uname="a" in_ccm="true" crmd="online" join="member" expected="member">
      <transient_attributes id="a">
        <instance_attributes id="status-a">
          <nvpair id="status-a-fail-count-proxy-ip-192.0.2.10_start_0" name="fail-count-proxy-ip-192.0.2.10#start_0" value="INFINITY"/>
          <nvpair id="status-a-last-failure-proxy-ip-192.0.2.10_start_0" name="last-failure-proxy-ip-192.0.2.10#start_0" value="1798374231"/>
          <nvpair id="status-a-_failure-times-proxy-ip-192.0.2.10_start_0" name="#failure-times-proxy-ip-192.0.2.10#start_0" value="1798374231"/>
        </instance_attributes>
      </transient_attributes>
      <lrm id="a">
        <lrm_resources>
          <lrm_resource id="proxy-ip-192.0.2.10" class="ocf" provider="heartbeat" type="IPaddr2">
            <lrm_rsc_op id="proxy-ip-192.0.2.10_last_0" operation_key="proxy-ip-192.0.2.10_start_0" operation="start" transition-key="4:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" call-id="4" rc-code="1" op-status="0" interval="0" last-run="1798374231" last-rc-change="1798374231" on_node="a" op-digest="207d470ced9cf05a429c733be38e9a4a"/>
            <lrm_rsc_op id="proxy-ip-192.0.2.10_monitor_60000" operation_key="proxy-ip-192.0.2.10_monitor_60000" operation="monitor" transition-key="3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" call-id="3" rc-code="0" op-status="0" interval="60000" last-run="1798373639" last-rc-change="1798373639" on_node="a" op-digest="259f9a6872905fe1fa070bd025c1c1a2"/>
            <lrm_rsc_op id="proxy-ip-192.0.2.10_last_failure_0" operation_key="proxy-ip-192.0.2.10_start_0" operation="start" transition-key="4:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" call-id="4" rc-code="1" op-status="0" interval="0" last-run="1798374231" last-rc-change="1798374231" on_node="a" op-digest="207d470ced9cf05a429c733be38e9a4a"/>
          </lrm_resource>
          <lrm_resource id="proxy-podman-0" class="ocf" provider="heartbeat" type="podman">
            <lrm_rsc_op id="proxy-podman-0_last_0" operation_key="proxy-podman-0_start_0" operation="start" transition-key="2:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" call-id="2" rc-code="0" op-status="0" interval="0" last-run="1798373639" last-rc-change="1798373639" on_node="a" op-digest="8180773c01d41cc3840f2a7645bb541c"/>
            <lrm_rsc_op id="proxy-podman-0_monitor_60000" operation_key="proxy-podman-0_monitor_60000" operation="monitor" transition-key="3:-1:0:xxxxxxxx-xxxx-xxxx-xxxx-xxxxxxxxxxxx" call-id="3" rc-code="0" op-status="0" interval="60000" last-run="1798373639" last-rc-change="1798373639" on_node="a" op-digest="bd212f6fe288198616c1a7243c68be35"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
  </status>
</cib>
