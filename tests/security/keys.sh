#!/usr/bin/env bash
# Groups whose keys stay in a PKCS #11 token, as docs/certificates.md says, and groups under OpenSSL's FIPS provider.
# Needs the packages softhsm2, pkcs11-provider and openssl-provider-fips of Debian 13; tests/platforms/debian13.sh runs it there.
#   tests/security/keys.sh TOOL
set -euo pipefail
tool=$(realpath "$1") page=$(realpath "$(dirname "$0")/../../docs/certificates.md")
work=$(mktemp -d)
nodes=()
trap 'kill "${nodes[@]}" 2>/dev/null || true; wait; rm -r "$work"' EXIT
cd "$work"
umask 077

fail() { echo "FAILED: $*" >&2; tail -n 5 ./*.log >&2; exit 1; }
block() { sed -n "/^\`\`\`ini $1\$/,/^\`\`\`\$/p" "$page" | sed '1d;$d'; }
await() {  # TEXT FILE
  local end=$((SECONDS + 60))
  until grep -qs "$1" "$2"; do
    [ $SECONDS -lt $end ] || fail "$2 has no '$1'"
    sleep 0.1
  done
}

option_file() {  # NAME
  printf '%s\n' "group.name = g" "pc.durable = no" "node.name = $1" "gmcast.listen_addr = 127.0.${net}.${1#db}:4567" \
    "gmcast.peers = 127.0.${net}.1:4567" "socket.ssl_cert = $1.pem" "socket.ssl_ca = ca.pem"
}
net=$((RANDOM % 250 + 1))

# Three nodes hear each other, also after a reload. The tool visits them, and they end in order.
group_works() {
  local name pid
  rm -f ./*.out ./*.log
  for name in db1 db2 db3; do
    echo "from $name" | "$tool" node --stay --config $name.cnf --options "pc.bootstrap=$((${name#db} == 1))" \
      >$name.out 2>$name.log &
    nodes+=($!)
    await "from $name" db1.out
  done
  await "from db3" db2.out
  "$tool" rotate --config db2.cnf --leaves >rotate.log 2>&1 || fail "the nodes do not reload"
  "$tool" links --config db3.cnf >links.log 2>&1 || fail "the links are not whole"
  grep -q TLS_AES links.log || fail "the links are not encrypted"
  "$tool" doctor --config db1.cnf >doctor.log 2>&1 || grep -q ' 0 bad' doctor.log || fail "the doctor objects"
  for pid in "${nodes[@]}"; do
    kill "$pid"
    wait "$pid" || fail "a node ends with $?"
  done
  nodes=()
}

refused() {  # OPTIONS WORDS
  ! "$tool" node --bootstrap --config db1.cnf --options "$1" </dev/null >refused.log 2>&1 || fail "$1 is taken"
  grep -qF -- "$2" refused.log || fail "$1 is not refused with '$2'"
}

echo "=== FIPS"
openssl fipsinstall -quiet -pedantic -module /usr/lib/*/ossl-modules/fips.so -out module.cnf
printf '%s\n' "openssl_conf = init" ".include $work/module.cnf" "[init]" "providers = providers" "alg_section = rules" \
  "[providers]" "fips = fips_sect" "base = base" "[base]" "activate = 1" "[rules]" "default_properties = fips=yes" >fips.cnf
export OPENSSL_CONF=$work/fips.cnf
"$tool" certs --ca --node db1 db2 --dir . >certs.log
"$tool" certs --node db3 --key rsa --dir . >certs.log
"$tool" setup a b c >setup.log
openssl rand -hex 32 >history.key
for name in db1 db2 db3; do
  mkdir $name
  { option_file $name; printf '%s\n' "socket.ssl_key = $name-key.pem" "node.state_dir = $name" "pc.durable = yes" \
    "gcache.encryption = yes" "gcache.encryption_key_file = history.key"; } >$name.cnf
done
group_works
rm -r db1/*
refused socket.ssl_cipher=TLS_CHACHA20_POLY1305_SHA256 "has none of TLS_CHACHA20_POLY1305_SHA256"
refused socket.ssl_groups=X25519 "knows none of X25519"
unset OPENSSL_CONF

echo "=== PKCS #11"
mkdir tokens
echo "directories.tokendir = $work/tokens" >softhsm.conf
export SOFTHSM2_CONF=$work/softhsm.conf
softhsm2-util --init-token --free --label cluster --pin 4711 --so-pin 0815 >token.log
for name in db1 db2 db3; do
  softhsm2-util --import $name-key.pem --token cluster --label $name --id "0${name#db}" --pin 4711 >token.log
  rm $name-key.pem
  echo 4711 >$name.pin
  { option_file $name; block token | sed "s/db1/$name/"; } >$name.cnf
done
refused "" "no provider of OpenSSL reads 'pkcs11:'"
block openssl >pkcs11.cnf
export OPENSSL_CONF=$work/pkcs11.cnf
group_works
echo 4712 >wrong.pin
refused socket.ssl_password_file=wrong.pin "check the URI, and the PIN"
refused "socket.ssl_password_file=''" "the key needs a PIN"
refused "socket.ssl_key='pkcs11:token=cluster;object=db2'" "does not belong to the certificate"
refused "socket.ssl_key='pkcs11:token=cluster;object=db4'" "finds no private key"
refused "socket.ssl_key='pkcs11:object=db1?pin-value=4711'" "put the PIN into socket.ssl_password_file"
! grep -q 4711 refused.log || fail "the PIN is shown"
echo "all passed"
