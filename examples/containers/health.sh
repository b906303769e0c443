#!/usr/bin/env bash
# Prints the state of this container's server, and succeeds if it is Synced. The server needs node.health_addr=*:9200.
# MariaDB's images have no HTTP client in common, so bash opens the connection.
set -euo pipefail
{ exec 3<>/dev/tcp/127.0.0.1/9200; } 2>/dev/null || { echo "The server does not answer at port 9200."; exit 1; }
printf 'GET / HTTP/1.0\r\n\r\n' >&3
state=$(tail -n 1 <&3) || exit 1
echo "$state"
[ "$state" = Synced ]
