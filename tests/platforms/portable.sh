#!/usr/bin/env bash
# Checks what cmake/portable.sh has put into build/portable: the symbols, the RPM, and the files at work with this
# machine's MariaDB. tests/platforms/debian13.sh runs the same archive with a newer one.
#   tests/platforms/portable.sh [x86_64 | aarch64]        the files of another architecture are only read
set -euo pipefail
cd "$(dirname "$0")/../.."
exec </dev/null
fail() { echo "FAILED: $*" >&2; exit 1; }
ok() { echo "ok      $*"; }
machine=${1:-$(uname -m)}
archive=$(compgen -G "$PWD/build/portable/hauberk-*.$machine.tar.gz") || fail "run cmake/portable.sh $machine first"
package=${archive%.tar.gz}.rpm
cmake/install-deps.sh --only binutils rpm
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
chmod 755 "$work"
mkdir "$work/archive"
tar --extract --file "$archive" --directory "$work/archive"
tool=$work/archive/usr/bin/hauberk provider=$work/archive/usr/lib/hauberk/libhauberk_wsrep.so

# What Ubuntu 22.04 and RHEL 9 both have. RHEL 10 has no ENGINE, and none of its family has curves over GF(2^m).
libraries='libc\.so\.6|libm\.so\.6|ld-linux-[-a-z0-9]+\.so\.[12]|libgcc_s\.so\.1|libssl\.so\.3|libcrypto\.so\.3'
versions='GLIBC_2\.([0-9]|[12][0-9]|3[0-4])(\.[0-9]+)?|GCC_[34](\.[0-9]+)+|OPENSSL_3\.0\.0'
others() { grep -vxE "$1" || [ $? = 1 ]; }  # PATTERN
symbols() { readelf --wide --dyn-syms "$1" | awk "$2 && \$5 != \"LOCAL\" && \$1 ~ /^[0-9]+:/"; }  # FILE CONDITION
for file in "$tool" "$provider"; do
  name=${file##*/}
  needed=$(readelf --wide --dynamic "$file" | sed -En 's/.*\((NEEDED|RUNPATH|RPATH)\).*\[(.*)\]/\2/p')
  [[ $needed = *libssl.so.3* ]] || fail "$name does not use the system's OpenSSL"
  more=$(others "$libraries" <<<"$needed")
  [ -z "$more" ] || fail "$name needs $more"
  more=$(readelf --wide --version-info "$file" | sed -En 's/.*Name: (\S+) +Flags.*/\1/p' | others "$versions")
  [ -z "$more" ] || fail "$name needs the versions $more"
  # shellcheck disable=SC2016  # awk's
  imported=$(symbols "$file" '$7 == "UND" && $5 != "WEAK"' | awk '{ print $8 }')
  more=$(others "\w+@($versions)" <<<"$imported"; grep -E '^ENGINE_|GF2m' <<<"$imported" || true)
  [ -z "$more" ] || fail "$name imports $more"
  ! grep -qF "$PWD" "$file" || fail "$name names the folder in which it was built"
done
ok "the tool and the provider need only glibc 2.34 with its libgcc_s, and OpenSSL 3.0"

# shellcheck disable=SC2016
exported=$(symbols "$provider" '$7 != "UND"' | awk '{ print $8 }')
grep -qx wsrep_loader <<<"$exported" || fail "the provider exports no wsrep_loader"
more=$(others 'wsrep_\w+' <<<"$exported")
[ -z "$more" ] || fail "the provider exports $more"
ok "the provider exports only what a server looks up, so nothing in it clashes with the server's libraries"

ask() { rpm --dbpath "$work/db" --query --package "$@" "$package"; }
more=$(ask --requires | others "rpmlib\(.*|/bin/sh|rtld\(GNU_HASH\)|($libraries)\((|$versions)\)\(64bit\)")
[[ -z $more && $(ask --requires) = *libssl.so.3* ]] || fail "the RPM requires: $(ask --requires)"
[ "$(ask --queryformat '%{ARCH}')" = "$machine" ] || fail "the RPM is not for $machine"
for script in POSTIN PREUN POSTUN; do ask --queryformat "%{$script}" | sh -n; done
in_root() { rpm --root "$work/rpm" --dbpath /db --nodeps --noscripts "$@" 2>"$work/log" || fail "$(cat "$work/log")"; }
in_root --install --ignorearch "$package"
sed -i 's|/etc/my\.cnf|/etc/mysql/my.cnf|' "$work/rpm/usr/lib/systemd/system/hauberk-monitor.service"
diff --recursive "$work"/{archive,rpm}/usr || fail "the RPM has other files than the archive"
in_root --erase hauberk
more=$(find "$work/rpm/usr" "$work/rpm/etc" -path '*hauberk*' -printf '%P ')
[ -z "$more" ] || fail "the RPM leaves $more"
ok "the RPM has the same files, and removes them"

[ "$machine" = "$(uname -m)" ] || exit 0

# conda-forge has the C library of RHEL 9's family, and the first OpenSSL 3.
if command -v micromamba >/dev/null; then
  old=$PWD/build/oldest-libraries
  [ -d "$old" ] || micromamba create --quiet --yes --prefix "$old" --channel conda-forge \
    "sysroot_linux-${machine#x86_}=2.34" 'openssl=3.0.0' >/dev/null
  glibc=$(echo "$old"/*/sysroot/lib64)
  loader=("$glibc"/ld-linux-*.so.? --inhibit-cache --library-path "$glibc:$old/lib")
  [[ $("${loader[0]}" --version) = *"version 2.34"* ]] || fail "$glibc is not glibc 2.34"
  LD_BIND_NOW=1 "${loader[@]}" --preload "$provider" "$tool" --version >/dev/null 2>"$work/log"
  [ ! -s "$work/log" ] || fail "the provider does not load: $(cat "$work/log")"
  printf '#!/usr/bin/env bash\nexec %s"$@"\n' "$(printf '%q ' "${loader[@]}" "$tool")" >"$work/hauberk"
  chmod +x "$work/hauberk"
  HAUBERK=$work/hauberk examples/three_nodes.sh >"$work/log" 2>&1 || fail "the demo: $(cat "$work/log")"
  ok "with glibc 2.34 and OpenSSL 3.0.0, the provider loads and the demo runs"
else
  echo "skipped the run with glibc 2.34, which needs micromamba"
fi

# The harness looks for the tool beside the provider.
ln -s ../../bin "${provider%/*}/bin"
tests/mariadb/run.sh story "$provider"
tests/mariadb/run.sh chaos "$provider" --first-failure --rounds 4 --durable --layout three --flush 2 --faults all
