#!/usr/bin/env bash
# Makes the Debian packages from a finished build, and checks them without installing them. `run.sh booted` installs them.
#   tests/mariadb/package.sh BUILD_FOLDER
set -euo pipefail
here=$(cd "$(dirname "$0")" && pwd)
fail() { echo "FAILED: $*" >&2; exit 1; }
ok() { echo "ok      $*"; }
[ $# = 1 ] && [ -f "$1/CPackConfig.cmake" ] || { echo "usage: $0 BUILD_FOLDER, in which hauberk_wsrep is built" >&2; exit 2; }
build=$(cd "$1" && pwd)
"$here/../../cmake/install-deps.sh" dpkg-dev file doxygen
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

"$here/../../cmake/reference.sh" "$build/reference" >"$work/log" 2>&1 || fail "reference.sh: $(cat "$work/log")"
(cd "$work" && cpack --config "$build/CPackConfig.cmake" -B "$work") >"$work/log" 2>&1 || fail "cpack: $(cat "$work/log")"
for name in libhauberk1 libhauberk-dev hauberk hauberk-arbitrator hauberk-wsrep; do
  package=$(compgen -G "$work/${name}_*.deb") || fail "cpack makes no package $name: $(ls "$work")"
  dpkg-deb --extract "$package" "$work/all"
  closed=$(dpkg-deb --contents "$package" | grep -v '^\(drwxr-xr-x\|-rw.r-.r-.\|lrwxrwxrwx\) root/root ' || true)
  [ -z "$closed" ] || fail "these are not root's, or others cannot read them: $closed"
done
ok "cpack makes five packages"

dpkg-deb --extract "$work"/libhauberk-dev_*.deb "$work/development"
grep -q broadcast "$work/development/usr/share/doc/libhauberk-dev/html/classhauberk_1_1group.html" ||
  fail "libhauberk-dev lacks the API reference"
ok "libhauberk-dev has the API reference"

path=$(sed -n 's/^wsrep_provider=//p' "$here/../../docs/mariadb.md" | sort -u)
[ -f "$work/all$path" ] || fail "docs/mariadb.md names '$path', and no package has it"
settings=$(grep -v '^\(#\|\[\|$\)' "$work"/all/etc/mysql/mariadb.conf.d/*.cnf) || [ $? = 1 ]
[ -z "$settings" ] || fail "the provider's package changes a server's settings: $settings"
zgrep -q 'keep.*key' "$work/all/usr/share/man/man1/hauberk.1.gz" || fail "the manual page lacks a flag"
bash -n "$work/all/usr/share/bash-completion/completions/hauberk" || fail "the completion is no script"
dpkg-deb --extract "$work"/hauberk_*.deb "$work/tool"
[[ $("$work/tool/usr/bin/hauberk-change-over" --help) = *"move --to"* ]] || fail "the package hauberk has no working hauberk-change-over"
ok "they have $path, a manual page, a completion and the change-over's script, and change no setting"

depends=$(dpkg-deb --field "$work"/hauberk-wsrep_*.deb Depends)
[[ $depends = *libssl* ]] || fail "the provider does not depend on OpenSSL: '$depends'"
apt-get --simulate --no-remove install "$work"/*.deb >"$work/log" 2>&1 || fail "apt cannot install them: $(cat "$work/log")"
ok "apt can meet their dependencies"

printf 'take\t-\tgcache.size=128M\n' >"$work/lines"
"$here/run.sh" options "$work/all$path" "$work/lines" >"$work/log" 2>&1 || fail "a server does not work with it: $(cat "$work/log")"
ok "a server starts with the provider, commits and stops"
