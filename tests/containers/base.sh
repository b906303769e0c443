#!/usr/bin/env bash
# Makes the files of a base image from Debian 13's packages, arranged as in MariaDB's official image.
#   tests/containers/base.sh FILE.tar
set -euo pipefail

# The package makes no data directory if it finds one.
# shellcheck disable=SC2016  # the hooks get the root as $1
mmdebstrap --quiet --variant=apt --dpkgopt=force-unsafe-io --skip=cleanup/run \
  --include=mariadb-server,gosu,pwgen,tzdata \
  --essential-hook='mkdir -p "$1/var/lib/mysql/mysql" && touch "$1/var/lib/mysql/mysql/user.frm"' \
  --customize-hook='chroot "$1" sh -ec "
    rm -r /var/lib/mysql
    install -d -o mysql -g mysql /var/lib/mysql /run/mysqld
    mkdir /docker-entrypoint-initdb.d
    sed -i -E \"/^(bind-address|user)\s/d\" /etc/mysql/mariadb.conf.d/50-server.cnf
    printf \"[mariadb]\nskip-name-resolve\n\" >/etc/mysql/conf.d/names.cnf"' \
  trixie "$1"
