#!/usr/bin/env bash
# Stands in for the entrypoint of MariaDB's official image. Like that one, it fills an empty data directory with the
# server's own options, sets the root password at a temporary server without wsrep, and recovers no position.
set -euo pipefail
data=/var/lib/mysql
[ "$1" = mariadbd ] || exec "$@"

if [ ! -d $data/mysql ]; then
  password=${MARIADB_ROOT_PASSWORD:?an empty data directory needs a password}
  mariadb-install-db --datadir=$data --auth-root-authentication-method=normal --skip-test-db --cross-bootstrap "${@:2}"
  "$@" --wsrep-on=OFF --skip-networking &
  until mariadb-admin --user=root --silent ping; do
    kill -0 $!
    sleep 0.2
  done
  mariadb --user=root <<END
DROP USER IF EXISTS root@'127.0.0.1', root@'::1', root@'$HOSTNAME';
SET PASSWORD FOR root@localhost = PASSWORD('$password');
GRANT ALL ON *.* TO root@'%' IDENTIFIED BY '$password' WITH GRANT OPTION;
END
  kill $!
  wait $!
fi
unset MARIADB_ROOT_PASSWORD
exec "$@"
