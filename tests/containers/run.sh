#!/usr/bin/env bash
# Follows docs/containers.md with Podman, on a base image from Debian's packages, and checks the cluster's data after
# each step. Needs root, and no registry. Its storage is in build/containers, and is removed at the end.
#   tests/containers/run.sh ARCHIVE [DOCKER-COMPOSE]     ARCHIVE is from cmake/portable.sh; the default is podman-compose
# HAUBERK_ENTRYPOINT=FILE puts another entrypoint into the base image, such as that of the official image.
set -euo pipefail
[[ $# == [12] && -f $1 ]] || { echo "usage: tests/containers/run.sh ARCHIVE [DOCKER-COMPOSE]" >&2; exit 2; }
[ "$(id -u)" = 0 ] || { echo "tests/containers/run.sh needs root" >&2; exit 2; }
archive=$(realpath "$1") compose=${2:+$(realpath "$(command -v "$2")")}
entrypoint=$(realpath "${HAUBERK_ENTRYPOINT:-$(dirname "$0")/entrypoint.sh}")
cd "$(dirname "$0")/../.."
exec </dev/null

# The containers run under runc, because crun does not support a machine that has both versions of cgroups.
tests/mariadb/install.sh mmdebstrap podman podman-compose runc catatonit netavark aardvark-dns iptables iproute2 \
  openssl mariadb-client
mkdir -p build/containers
work=$(mktemp -d "$PWD/build/containers/XXXXXX")
trap 'rm -rf "$work"' EXIT

tests/containers/base.sh "$work/base.tar"
install -D -m 755 "$entrypoint" "$work/usr/local/bin/docker-entrypoint.sh"
tar --append --file "$work/base.tar" --directory "$work" usr/local/bin/docker-entrypoint.sh

# The page starts in a clone that has built the archive.
mkdir -p "$work/clone/examples" "$work/clone/build/portable"
cp -r examples/containers "$work/clone/examples"
cp "$archive" "$work/clone/build/portable/hauberk-0.$(uname -m).tar.gz"

# The ports, firewall rules, mounts and processes of the test end with these namespaces.
unshare --net --mount --pid --fork --kill-child --mount-proc \
  tests/containers/steps.sh "$work" "$PWD/docs/containers.md" "$compose"
