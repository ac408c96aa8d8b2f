# Examines the files that only a start of PostgreSQL opens, for the agent pgsql-rejoin. `postgres -C` does not look at them.
# shellcheck shell=bash disable=SC2034,SC2154 # the agent's files share their variables

# configured_path SETTING
configured_path() {
  local path=${configured[$1]-}
  [[ -z $path || $path = /* ]] || path=$datadir/$path
  echo "$path"
}

# PostgreSQL accepts a key that only its owner can use, or one of the superuser that a group can read.
is_private_key() {
  local owner mode
  read -r owner mode < <(stat -L -c '%U %a' "$1")
  if [[ $owner = root ]]; then (((8#$mode & 8#037) == 0)); else [[ $owner = "$system_user" ]] && (((8#$mode & 8#077) == 0)); fi
}

find_tls_problem() {
  local setting file certificate key expected
  read_settings ssl
  [[ ${configured[ssl]-} = on ]] || return
  read_settings ssl_{cert,key,ca,crl,dh_params}_file ssl_passphrase_command
  for setting in ssl_{cert,key,ca,crl}_file; do
    file=$(configured_path "$setting")
    [[ -z $file ]] || as_owner test -f "$file" -a -r "$file" || {
      echo "$system_user cannot read $file of $setting"
      return
    }
  done
  certificate=$(configured_path ssl_cert_file) key=$(configured_path ssl_key_file)
  if ! is_private_key "$key"; then
    echo "others have access to the key $key, which needs the mode 0600, or 0640 if it belongs to root"
  elif ! command -v openssl >/dev/null; then
    return
  elif ! expected=$(as_owner openssl x509 -in "$certificate" -noout -pubkey 2>/dev/null); then
    echo "$certificate is no certificate"
  elif [[ -z ${configured[ssl_passphrase_command]-} && $(as_owner openssl pkey -in "$key" -passin pass: -pubout 2>/dev/null) != "$expected" ]]; then
    echo "$key is encrypted, or not the key of $certificate"
  fi
}

# The server creates only the last directory of the path.
find_log_problem() {
  local directory
  read_settings logging_collector log_directory
  [[ ${configured[logging_collector]-} = on ]] || return
  directory=$(configured_path log_directory)
  [[ -e $directory ]] || directory=${directory%/*}
  as_owner test -w "${directory:-/}" || echo "$system_user cannot write to $directory for log_directory"
}

find_unusable_file() {
  local problem
  problem=$(first_problem find_tls_problem find_log_problem) && echo "PostgreSQL cannot start, because $problem; correct that"
}
