#!/usr/bin/env bash
# The slow tests of `hauberk monitor`: its alert rules, and its page in Chromium. It needs root or user namespaces.
#   [HAUBERK=TOOL] [SCREENSHOTS=FOLDER] tests/monitor/run.sh [unittest arguments…]
set -euo pipefail
here=$(dirname "$0")
"$here/../mariadb/install.sh" chromium chromium-driver fonts-dejavu-core prometheus nftables iproute2 python3 \
  libnss3-tools openssl
promtool test rules "$here/alerts_test.yml"

own_network=(unshare --net)
[ "$(id -u)" = 0 ] || own_network+=(--map-root-user)
PATH=$PATH:/usr/sbin PYTHONPATH=$here "${own_network[@]}" \
  sh -c 'ip link set lo up && exec python3 -B -m unittest --verbose page_test "$@"' sh "$@"
