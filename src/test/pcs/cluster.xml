<cib crm_feature_set="3.16.1" validate-with="pacemaker-3.9" epoch="1" num_updates="0" admin_epoch="0">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="cib-bootstrap-options-no-quorum-policy" name="no-quorum-policy" value="freeze"/>
        <nvpair id="cib-bootstrap-options-stonith-timeout" name="stonith-timeout" value="90s"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="n1">
        <instance_attributes id="nodes-1">
          <nvpair id="nodes-1-rack" name="rack" value="r1"/>
        </instance_attributes>
        <utilization id="nodes-1-utilization">
          <nvpair id="nodes-1-utilization-cpu" name="cpu" value="4"/>
        </utilization>
      </node>
      <node id="2" uname="n2"/>
      <node id="3" uname="n3">
        <instance_attributes id="nodes-3">
          <nvpair id="nodes-3-standby" name="standby" value="on"/>
          <nvpair id="nodes-3-maintenance" name="maintenance" value="on"/>
        </instance_attributes>
      </node>
    </nodes>
    <resources>
      <primitive id="addr" class="ocf" provider="heartbeat" type="IPaddr2">
        <instance_attributes id="addr-instance_attributes">
          <nvpair id="addr-instance_attributes-ip" name="ip" value="192.0.2.1"/>
          <nvpair id="addr-instance_attributes-nic" name="nic" value="eth0"/>
        </instance_attributes>
        <operations>
          <op id="addr-monitor-interval-10s" name="monitor" interval="10s"/>
        </operations>
      </primitive>
      <primitive id="web" class="ocf" provider="heartbeat" type="Dummy">
        <operations>
          <op id="web-monitor-interval-10s" name="monitor" interval="10s" timeout="20s"/>
          <op id="web-start" name="start" interval="0s" timeout="40s"/>
        </operations>
      </primitive>
      <primitive id="disk" class="ocf" provider="heartbeat" type="Dummy"/>
      <primitive id="spare" class="ocf" provider="pacemaker" type="Stateful"/>
      <primitive id="mail" class="ocf" provider="heartbeat" type="Dummy">
        <meta_attributes id="mail-meta_attributes">
          <nvpair id="mail-meta_attributes-target-role" name="target-role" value="Stopped"/>
          <nvpair id="mail-meta_attributes-is-managed" name="is-managed" value="false"/>
        </meta_attributes>
        <utilization id="mail-utilization">
          <nvpair id="mail-utilization-cpu" name="cpu" value="1"/>
        </utilization>
      </primitive>
      <group id="site">
        <primitive id="app" class="ocf" provider="heartbeat" type="Dummy"/>
        <primitive id="proxy" class="ocf" provider="heartbeat" type="Dummy"/>
      </group>
      <clone id="ping-clone">
        <primitive id="ping" class="ocf" provider="heartbeat" type="Dummy"/>
      </clone>
      <clone id="db-clone">
        <primitive id="db" class="ocf" provider="pacemaker" type="Stateful">
          <operations>
            <op id="db-monitor-interval-10s" name="monitor" interval="10s" role="Promoted"/>
            <op id="db-monitor-interval-11s" name="monitor" interval="11s" role="Unpromoted"/>
          </operations>
        </primitive>
        <meta_attributes id="db-clone-meta_attributes">
          <nvpair id="db-clone-meta_attributes-promotable" name="promotable" value="true"/>
        </meta_attributes>
      </clone>
      <clone id="store-clone">
        <group id="store">
          <primitive id="lock" class="ocf" provider="heartbeat" type="Dummy"/>
          <primitive id="volume" class="ocf" provider="heartbeat" type="Dummy"/>
        </group>
      </clone>
      <bundle id="box">
        <podman image="example/box"/>
        <network control-port="3121"/>
      </bundle>
      <primitive id="gate" class="stonith" type="fence_watchdog">
        <instance_attributes id="gate-instance_attributes">
          <nvpair id="gate-instance_attributes-pcmk_host_list" name="pcmk_host_list" value="n1"/>
        </instance_attributes>
      </primitive>
      <primitive id="power" class="stonith" type="fence_watchdog"/>
    </resources>
    <constraints>
      <rsc_location id="location-web-n1-50" rsc="web" node="n1" score="50"/>
      <rsc_location id="location-mail" rsc="mail">
        <rule id="in-rack" score="10">
          <expression id="in-rack-expr" attribute="rack" operation="eq" value="r1"/>
        </rule>
      </rsc_location>
      <rsc_colocation id="colocation-web-addr-INFINITY" rsc="web" with-rsc="addr" score="INFINITY"/>
      <rsc_order id="order-addr-web-mandatory" first="addr" first-action="start" then="web" then-action="start"/>
      <rsc_order id="boot" kind="Optional">
        <resource_set id="boot-set">
          <resource_ref id="disk"/>
          <resource_ref id="mail"/>
          <resource_ref id="site"/>
        </resource_set>
      </rsc_order>
      <rsc_ticket id="ticket-east-mail" ticket="east" rsc="mail"/>
    </constraints>
    <fencing-topology>
      <fencing-level id="fl-n1-1" target="n1" index="1" devices="gate"/>
      <fencing-level id="fl-n1-2" target="n1" index="2" devices="gate,power"/>
    </fencing-topology>
    <rsc_defaults>
      <meta_attributes id="rsc_defaults-meta_attributes">
        <nvpair id="rsc_defaults-meta_attributes-resource-stickiness" name="resource-stickiness" value="1"/>
      </meta_attributes>
    </rsc_defaults>
    <tags>
      <tag id="front">
        <obj_ref id="addr"/>
        <obj_ref id="mail"/>
      </tag>
    </tags>
  </configuration>
  <status/>
</cib>
