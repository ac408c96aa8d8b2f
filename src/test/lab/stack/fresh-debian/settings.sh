# Settings of machines with a Debian of their own.
# shellcheck shell=bash
. "$LAB/stack/drover-package/settings.sh"
# the network that replaces that of the pages, in which `pcmk1` is .1 and its management controller .101
PAGE_NET=10.0.0
# the fresh Debian that all machines begin with
DEBIAN=${LAB_DEBIAN-}
# once this file exists, each boot begins with a pause of the seconds in it
FIRMWARE_SECONDS=${LAB_RUN-}/firmware-seconds
