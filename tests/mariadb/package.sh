#!/usr/bin/env bash
# Makes the provider's Debian package from a finished build, and checks it without installing it.
#   tests/mariadb/package.sh BUILD_FOLDER
set -euo pipefail
here=$(cd "$(dirname "$0")" && pwd)
fail() { echo "FAILED: $*" >&2; exit 1; }
ok() { echo "ok      $*"; }
[ $# = 1 ] && [ -f "$1/CPackConfig.cmake" ] || { echo "usage: $0 BUILD_FOLDER, in which hauberk_wsrep is built" >&2; exit 2; }
build=$(cd "$1" && pwd)
"$here/../../cmake/install-deps.sh" dpkg-dev file
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

(cd "$work" && cpack --config "$build/CPackConfig.cmake" -B "$work") >"$work/log" 2>&1 || fail "cpack: $(cat "$work/log")"
packages=("$work"/hauberk-wsrep_*.deb)
package=${packages[0]}
[ ${#packages[@]} = 1 ] && [ -f "$package" ] || fail "cpack makes no hauberk-wsrep_*.deb, or several: $(ls "$work")"
ok "cpack makes ${package##*/}"

path=$(sed -n 's/^wsrep_provider=//p' "$here/../../docs/mariadb.md" | sort -u)
dpkg-deb --extract "$package" "$work/root"
files=$(cd "$work/root" && find . ! -type d | cut -c 2-)
[ -n "$path" ] && [ "$files" = "$path" ] || fail "docs/mariadb.md names '$path', and the package has '$files'"
closed=$(dpkg-deb --contents "$package" | grep -v '^\(drwxr-xr-x\|-rw.r-.r-.\) root/root ' || true)
[ -z "$closed" ] || fail "these are not root's, or the server cannot read them: $closed"
ok "it has $path, and nothing else"

depends=$(dpkg-deb --field "$package" Depends)
[[ $depends = *libssl* ]] || fail "it does not depend on OpenSSL: '$depends'"
apt-get --simulate --no-remove install "$package" >"$work/log" 2>&1 || fail "apt cannot install it: $(cat "$work/log")"
ok "apt can meet its dependencies: $depends"

printf 'take\t-\tgcache.size=128M\n' >"$work/lines"
"$here/run.sh" options "$work/root$path" "$work/lines" >"$work/log" 2>&1 || fail "a server does not work with it: $(cat "$work/log")"
ok "a server starts with it, commits and stops"
