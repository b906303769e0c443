#!/usr/bin/env bash
# The tool on a slow disk, and with a folder that has a blank in its name. HAUBERK names the tool.
set -euo pipefail
hauberk=$(realpath "${HAUBERK:?the tool}")
slow_sync=$(realpath "$(dirname "$0")/../../bench/databases/slow_sync.c")
folder=$(mktemp -d)
trap 'rm -rf "$folder"' EXIT
cd "$folder"

echo "a node waits for its farewell as long as its disk needs"
cc -shared -fPIC -DDELAY_US=300000 -o slow.so "$slow_sync"
mkdir state
echo hello | ASAN_OPTIONS=verify_asan_link_order=0 LD_PRELOAD=$folder/slow.so "$hauberk" node --bootstrap --options \
  "group.name=g; node.name=a; socket.ssl=no; pc.durable=no; node.state_dir=state; gmcast.listen_addr=127.0.0.1:0"

echo "a command in its advice can be pasted"
"$hauberk" setup db1 db2 db3 --dir 'my cluster' >/dev/null
advice=$("$hauberk" setup db1 db2 --dir 'my cluster' 2>&1 || true)
eval "\"\$hauberk\" ${advice##*run hauberk }"
"$hauberk" setup db1 db2 --dir 'my cluster' >/dev/null
