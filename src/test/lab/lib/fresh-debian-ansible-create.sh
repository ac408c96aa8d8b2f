# Creates a cluster with Ansible: sourced by `fresh-debian`, after the part `ansible`.
# shellcheck shell=bash

check "one playbook creates the cluster" changes "$LAB_NODES" cluster.yml --diff -v
check "the validator answers" within 10 active
check "the cluster has the policy" shows policy x-wait-after-fencing
since=$(now)
