<config file="/etc/drbd.conf">
    <common>
        <section name="net">
            <option name="fencing" value="resource-and-stonith"/>
        </section>
        <section name="handlers">
            <option name="fence-peer" value="/usr/bin/drover drbd fence-peer &gt;&gt;/var/log/drover-drbd.log 2&gt;&amp;1"/>
        </section>
    </common>
    <resource name="inherited" conf-file-line="/etc/drbd.conf:2">
        <host name="node1">
            <volume vnr="0">
                <device minor="0">/dev/drbd0</device>
                <disk>/dev/vdb</disk>
                <meta-disk>internal</meta-disk>
            </volume>
            <address family="ipv4" port="7790">127.0.0.1</address>
        </host>
        <host name="node2">
            <volume vnr="0">
                <device minor="0">/dev/drbd0</device>
                <disk>/dev/vdb</disk>
                <meta-disk>internal</meta-disk>
            </volume>
            <address family="ipv4" port="7790">192.0.2.102</address>
        </host>
        <connection>
            <host name="node1"><address family="ipv4" port="7790">127.0.0.1</address></host>
            <host name="node2"><address family="ipv4" port="7790">192.0.2.102</address></host>
        </connection>
    </resource>
    <resource name="overridden" conf-file-line="/etc/drbd.conf:4">
        <host name="node1">
            <volume vnr="0">
                <device minor="1">/dev/drbd1</device>
                <disk>/dev/vdc</disk>
                <meta-disk>internal</meta-disk>
            </volume>
            <address family="ipv4" port="7791">127.0.0.1</address>
        </host>
        <host name="node2">
            <volume vnr="0">
                <device minor="1">/dev/drbd1</device>
                <disk>/dev/vdc</disk>
                <meta-disk>internal</meta-disk>
            </volume>
            <address family="ipv4" port="7791">192.0.2.102</address>
        </host>
        <connection>
            <host name="node1"><address family="ipv4" port="7791">127.0.0.1</address></host>
            <host name="node2"><address family="ipv4" port="7791">192.0.2.102</address></host>
        </connection>
        <section name="net">
            <option name="fencing" value="dont-care"/>
        </section>
    </resource>
    <resource name="quorum" conf-file-line="/etc/drbd.conf:6">
        <host name="node1">
            <volume vnr="0">
                <device minor="2">/dev/drbd2</device>
                <disk>/dev/vdd</disk>
                <meta-disk>internal</meta-disk>
            </volume>
            <address family="ipv4" port="7792">127.0.0.1</address>
        </host>
        <host name="node2">
            <volume vnr="0">
                <device minor="2">/dev/drbd2</device>
                <disk>/dev/vdd</disk>
                <meta-disk>internal</meta-disk>
            </volume>
            <address family="ipv4" port="7792">192.0.2.102</address>
        </host>
        <connection>
            <host name="node1"><address family="ipv4" port="7792">127.0.0.1</address></host>
            <host name="node2"><address family="ipv4" port="7792">192.0.2.102</address></host>
        </connection>
        <section name="options">
            <option name="quorum" value="majority"/>
        </section>
        <section name="net">
            <option name="fencing" value="dont-care"/>
        </section>
    </resource>
</config>
