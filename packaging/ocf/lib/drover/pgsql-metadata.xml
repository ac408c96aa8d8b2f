<?xml version="1.0"?>
<resource-agent name="pgsql-rejoin">
  <version>1.0</version>
  <longdesc lang="en">
    Runs a PostgreSQL primary and its standbys as a promotable clone with notifications. A former primary rejoins by itself, which
    overwrites its data. It needs PostgreSQL 13 or later.
  </longdesc>
  <shortdesc lang="en">PostgreSQL with failover and rejoin</shortdesc>
  <parameters>
    <parameter name="rejoin_source" unique="0" required="1">
      <longdesc lang="en">
        A connection string for the address that follows the primary, without a password, and not as a URI. If the data of an instance has diverged from
        that primary, the agent overwrites it with pg_rewind, or replaces it by a fresh copy.
      </longdesc>
      <shortdesc lang="en">Connection to the primary</shortdesc>
      <content type="string"/>
    </parameter>
    <parameter name="replication" unique="0" required="0">
      <longdesc lang="en">
        With `synchronous`, commits wait for a standby, and the primary continues alone while none is available. With `strict`, they
        keep waiting. With `asynchronous`, they never wait, and a failover can lose them. Without this parameter, a database that
        pgsql-setup has prepared for the first time is synchronous, and any other follows its synchronous_standby_names.
      </longdesc>
      <shortdesc lang="en">Mode of replication</shortdesc>
      <content type="select">
        <option value="synchronous"/>
        <option value="strict"/>
        <option value="asynchronous"/>
      </content>
    </parameter>
    <parameter name="rejoin_max_divergence" unique="0" required="0">
      <longdesc lang="en">
        The most bytes of WAL that a rewind may undo. Beyond that, the agent takes a fresh copy, and keeps the whole former data directory.
        With 0, it never rewinds.
      </longdesc>
      <shortdesc lang="en">Limit for a rewind</shortdesc>
      <content type="integer" default="33554432"/>
    </parameter>
    <parameter name="rejoin_stall_timeout" unique="0" required="0">
      <longdesc lang="en">
        The seconds after which a recovery or rejoin that does not advance has failed. It also applies to the shutdown in a demotion,
        and to a server that lets every new connection wait. A running rewind or copy has no limit.
      </longdesc>
      <shortdesc lang="en">Limit for work that does not advance</shortdesc>
      <content type="integer" default="120"/>
    </parameter>
    <parameter name="rejoin_own_directories" unique="0" required="0">
      <longdesc lang="en">
        The directories in the data directory that have this node's settings, keys or logs, besides log, pg_log and conf.d. A repair
        keeps them. Separate the names by spaces.
      </longdesc>
      <shortdesc lang="en">Directories that a repair keeps</shortdesc>
      <content type="string"/>
    </parameter>
    <parameter name="rejoin_data_directories" unique="0" required="0">
      <longdesc lang="en">
        The directories in the data directory that have data of extensions. A repair overwrites them with the primary's. Separate the
        names by spaces.
      </longdesc>
      <shortdesc lang="en">Directories that a repair overwrites</shortdesc>
      <content type="string"/>
    </parameter>
    <parameter name="system_user" unique="0" required="0">
      <longdesc lang="en">
        The account that owns the data, and runs the server. It must be able to log in locally as a superuser without a password.
      </longdesc>
      <shortdesc lang="en">Owner of the data</shortdesc>
      <content type="string" default="postgres"/>
    </parameter>
    <parameter name="bindir" unique="0" required="0">
      <longdesc lang="en">
        The directory with postgres, pg_ctl, psql and the other programs of this version.
      </longdesc>
      <shortdesc lang="en">Directory of the programs</shortdesc>
      <content type="string" default="/usr/bin"/>
    </parameter>
    <parameter name="pgdata" unique="1" required="0">
      <longdesc lang="en">
        The directory with postgresql.conf.
      </longdesc>
      <shortdesc lang="en">Directory of the configuration</shortdesc>
      <content type="string" default="/var/lib/pgsql/data"/>
    </parameter>
    <parameter name="datadir" unique="1" required="0">
      <longdesc lang="en">
        The directory with the data, if that is not pgdata.
      </longdesc>
      <shortdesc lang="en">Directory of the data</shortdesc>
      <content type="string"/>
    </parameter>
    <parameter name="pghost" unique="0" required="0">
      <longdesc lang="en">
        The directory of the server's socket, or a local address of the server.
      </longdesc>
      <shortdesc lang="en">Local connection</shortdesc>
      <content type="string" default="/var/run/postgresql"/>
    </parameter>
    <parameter name="pgport" unique="0" required="0">
      <longdesc lang="en">
        The port with which the agent starts the server.
      </longdesc>
      <shortdesc lang="en">Port</shortdesc>
      <content type="integer" default="5432"/>
    </parameter>
    <parameter name="maxlag" unique="0" required="0">
      <longdesc lang="en">
        An asynchronous standby is not promoted if it had not received more than this many bytes of the primary's WAL. With 0, there
        is no limit. The default is 16777216 if `replication` is `asynchronous`, and otherwise 0.
      </longdesc>
      <shortdesc lang="en">Limit for the lag of a standby</shortdesc>
      <content type="integer"/>
    </parameter>
    <parameter name="max_silence" unique="0" required="0">
      <longdesc lang="en">
        A standby of a pair is not promoted without an operator if its primary may have run without it for more than this many
        seconds. It must be longer than a failover takes, including fencing.
      </longdesc>
      <shortdesc lang="en">Limit for a standby without contact</shortdesc>
      <content type="integer" default="60"/>
    </parameter>
    <parameter name="continue_alone_after" unique="0" required="0">
      <longdesc lang="en">
        The seconds without a standby after which a synchronous primary stops waiting for one, by default 3. The cluster first
        records that no standby may be promoted, so no acknowledged commit is lost, but there is only one copy until a standby has
        caught up. A synchronous_standby_names of your own is strict unless you set this parameter or `replication`.
      </longdesc>
      <shortdesc lang="en">Limit for commits that wait for a standby</shortdesc>
      <content type="integer"/>
    </parameter>
    <parameter name="max_recovery_time" unique="0" required="0">
      <longdesc lang="en">
        The seconds after which a primary that recovers from a crash gives way to a synchronous standby. If no standby is known to
        have every commit, the recovery has no limit while it advances.
      </longdesc>
      <shortdesc lang="en">Limit for a crash recovery</shortdesc>
      <content type="integer" default="30"/>
    </parameter>
    <parameter name="recovery_template" unique="1" required="0">
      <longdesc lang="en">
        Has no effect. It is accepted for existing configurations.
      </longdesc>
      <shortdesc lang="en">Unused</shortdesc>
      <content type="string"/>
    </parameter>
    <parameter name="start_opts" unique="0" required="0">
      <longdesc lang="en">
        Further options for the program postgres, as in a shell command.
      </longdesc>
      <shortdesc lang="en">Options of the server</shortdesc>
      <content type="string"/>
    </parameter>
  </parameters>
  <actions>
    <action name="start" timeout="60"/>
    <action name="stop" timeout="60"/>
    <action name="promote" timeout="30"/>
    <action name="demote" timeout="120"/>
    <action name="monitor" timeout="10" interval="15" role="Promoted"/>
    <action name="monitor" timeout="10" interval="16" role="Unpromoted"/>
    <action name="notify" timeout="60"/>
    <action name="reload" timeout="20"/>
    <action name="validate-all" timeout="10"/>
    <action name="meta-data" timeout="5"/>
    <action name="methods" timeout="5"/>
  </actions>
</resource-agent>
