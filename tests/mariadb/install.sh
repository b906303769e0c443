#!/usr/bin/env bash
# Installs Debian packages as cmake/install-deps.sh does, but their services neither start nor are enabled.
#   tests/mariadb/install.sh PACKAGE…
set -euo pipefail
policy=/usr/sbin/policy-rc.d  # a package asks it before it starts a service; 101 is no

missing=()
for package in "$@"; do
  [ "$(dpkg-query -W -f='${db:Status-Status}' "$package" 2>/dev/null)" = installed ] || missing+=("$package")
done
[ ${#missing[@]} -gt 0 ] || exit 0
[ "$(id -u)" = 0 ] || exec sudo "$0" "${missing[@]}"

if [ ! -e $policy ]; then
  trap 'rm -f $policy' EXIT
  printf '#!/bin/sh\nexit 101\n' >$policy
  chmod 755 $policy
elif $policy "${missing[0]}" start >/dev/null 2>&1 || [ $? != 101 ]; then
  echo "$policy lets new services start. Install the packages yourself: apt install ${missing[*]}" >&2
  exit 1
fi

services() { dpkg-query -S '*/systemd/system/*.service' 2>/dev/null | sed -n 's|.*/systemd/system/\([^/@]*\)$|\1|p' | sort -u || true; }
before=$(services)
"$(dirname "$0")/../../cmake/install-deps.sh" "${missing[@]}"
for service in $(comm -13 <(echo "$before") <(services)); do
  ! command -v systemctl >/dev/null || systemctl --quiet disable "$service"
done
