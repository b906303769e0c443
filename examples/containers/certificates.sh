#!/usr/bin/env bash
# Keeps a CA in /authority, and puts a key and a certificate into each folder /servers/NAME. Needs root.
#   hauberk-certificates install     makes the files that are missing
#   hauberk-certificates renew       replaces the servers' keys and certificates
set -euo pipefail
fail() { echo "hauberk-certificates: $*" >&2; exit 1; }
[[ $* == install || $* == renew ]] || fail "expected install or renew"
cd /servers
names=(*)

if [ ! -e /authority/ca-key.pem ]; then
  # Servers with certificates from a new CA could not join those that still run.
  if compgen -G '*/server-key.pem' >/dev/null; then
    fail "the servers have certificates, but the CA is gone. Restore its volume, or remove the servers' key volumes"
  fi
  hauberk certs --ca --dir /authority
fi
[ "$1" = install ] || hauberk certs renew --all --dir /authority

put() {  # FILE TARGET MODE; a server never sees half a file
  install -o mysql -g mysql -m "$3" "/authority/$1" "$2.new"
  sync "$2.new"
  mv "$2.new" "$2"
}
for name in "${names[@]}"; do
  [ -e "/authority/$name.pem" ] || hauberk certs --node "$name" --dir /authority
  put ca.pem "$name/ca.pem" 644
  put "$name.pem" "$name/server.pem" 644
  put "$name-key.pem" "$name/server-key.pem" 600  # last, because hauberk-start waits for this file
done
