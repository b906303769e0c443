#!/usr/bin/env bash
# A real Prometheus server, from Debian, scrapes three real nodes and answers a question about them.
#   HAUBERK=build/release/bin/hauberk tests/monitor/prometheus.sh
set -euo pipefail
cd "$(dirname "$0")/../.."
hauberk=$(realpath "${HAUBERK:-build/release/bin/hauberk}")
work=$(mktemp -d)
started=()
finish() {
  [ ${#started[@]} -eq 0 ] || kill "${started[@]}" 2>/dev/null || true
  wait 2>/dev/null || true
  rm -rf "$work"
}
trap finish EXIT
fail() { echo "prometheus: $*" >&2; tail -n 5 "$work"/*.log >&2; exit 1; }

# Unpacked, not installed: the package would start a service.
(cd "$work" && apt-get -qq -o APT::Sandbox::User=root download prometheus >/dev/null && dpkg -x prometheus_*.deb server) || fail "no package"
tools=$work/server/usr/bin

"$hauberk" certs --ca --node n1 n2 n3 --dir "$work/certs" >/dev/null
read -r -a ports < <(python3 - <<'END'
import socket
kept = [socket.socket() for _ in range(7)]
for one in kept: one.bind(("127.0.0.1", 0))
print(*(one.getsockname()[1] for one in kept))
END
)
for i in 1 2 3; do
  "$hauberk" node --stay --metrics "127.0.0.1:${ports[i + 2]}" --options "group.name=watched; pc.durable=no; node.name=n$i;
    gmcast.listen_addr=127.0.0.1:${ports[i - 1]}; gmcast.peers=127.0.0.1:${ports[0]};
    socket.ssl_cert=$work/certs/n$i.pem; socket.ssl_key=$work/certs/n$i-key.pem; socket.ssl_ca=$work/certs/ca.pem;
    pc.bootstrap=$([ "$i" = 1 ] && echo yes || echo no)" </dev/null >"$work/n$i.out" 2>"$work/n$i.log" &
  started+=($!)
done

cat >"$work/scrape.yml" <<END
global: {scrape_interval: 500ms}
scrape_configs:
  - job_name: hauberk
    static_configs: [{targets: ["127.0.0.1:${ports[3]}", "127.0.0.1:${ports[4]}", "127.0.0.1:${ports[5]}"]}]
END
"$tools/prometheus" --config.file="$work/scrape.yml" --storage.tsdb.path="$work/data" \
  --web.listen-address="127.0.0.1:${ports[6]}" >"$work/server.log" 2>&1 &
started+=($!)

python3 - "${ports[6]}" <<'END' || fail "the server does not say that three nodes are primary with three members each"
import json, sys, time, urllib.parse, urllib.request
question = urllib.parse.quote('count(hauberk_members{group="watched"} == 3 and hauberk_primary == 1)')
for _ in range(120):
    try:
        with urllib.request.urlopen(f"http://127.0.0.1:{sys.argv[1]}/api/v1/query?query={question}", timeout=5) as said:
            found = json.load(said)["data"]["result"]
        if found and found[0]["value"][1] == "3": sys.exit(0)
    except OSError:
        pass
    time.sleep(0.5)
sys.exit(1)
END
python3 -c "import sys, urllib.request; sys.stdout.write(urllib.request.urlopen('http://127.0.0.1:${ports[3]}/metrics').read().decode())" \
  >"$work/page"
"$tools/promtool" check metrics <"$work/page" || fail "promtool finds fault with the page"
echo "prometheus: three nodes scraped, the page is in order"
