#!/usr/bin/env bash
# Names the Debian packages that are missing, and then installs them. It does nothing if all are there.
#   cmake/install-deps.sh --only PART|PACKAGE…     the parts are library, tool, provider, bench and tests
#   cmake/install-deps.sh [PACKAGE…]               all that the tests need, and these packages
set -euo pipefail
# shellcheck source=cmake/packages.sh
. "$(dirname "$0")/packages.sh"

if [ "${1:-}" = --only ]; then shift; else set -- tests "$@"; fi
[ $# -gt 0 ] || { echo "usage: cmake/install-deps.sh [--only PART] [PACKAGE…]" >&2; exit 2; }
mapfile -t missing < <(missing_packages "$@")
[ ${#missing[@]} -gt 0 ] || exit 0

as_root=()
if [ "$(id -u)" -ne 0 ]; then
  command -v sudo >/dev/null || { echo "install-deps: need root or sudo to install: ${missing[*]}" >&2; exit 1; }
  as_root=(sudo)
fi
echo "These Debian packages are missing, and will now be installed with their dependencies: ${missing[*]}"
export DEBIAN_FRONTEND=noninteractive
"${as_root[@]}" apt-get -qq update
"${as_root[@]}" apt-get -qq install -y --no-install-recommends "${missing[@]}" >/dev/null
