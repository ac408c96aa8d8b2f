<parameter name="rejoin_source" unique="0" required="1">
  <longdesc lang="en">
    A connection string for the address that follows the primary, without a password. If the data of an instance has diverged from
    that primary, the agent overwrites it with pg_rewind, or replaces it by a fresh copy.
  </longdesc>
  <shortdesc lang="en">Connection to the primary</shortdesc>
  <content type="string"/>
</parameter>
<parameter name="rejoin_max_divergence" unique="0" required="0">
  <longdesc lang="en">
    The most bytes of WAL that a rewind may undo. Beyond that, the agent takes a fresh copy, and keeps the whole former data directory.
  </longdesc>
  <shortdesc lang="en">Limit for a rewind</shortdesc>
  <content type="integer" default="33554432"/>
</parameter>
<parameter name="rejoin_stall_timeout" unique="0" required="0">
  <longdesc lang="en">
    The seconds after which a recovery or rejoin that does not advance has failed. It also applies to the shutdown in a demotion.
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
