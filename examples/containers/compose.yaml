# Three MariaDB servers that replicate with Hauberk. docs/containers.md has the steps.

x-server: &server
  image: localhost/hauberk-mariadb
  pull_policy: never
  user: mysql
  init: true
  entrypoint: [hauberk-start]
  # A server's name in the cluster is its host name. SSTs travel over the provider's encrypted port, so their
  # script listens on the loopback interface. MariaDB's warning about that address is harmless.
  command:
    - --wsrep-on=ON
    - --wsrep-provider=/usr/lib/hauberk/libhauberk_wsrep.so
    - --wsrep-cluster-address=gcomm://db1,db2,db3
    - "--wsrep-provider-options=\
      pc.bootstrap_expect=db1,db2,db3;\
      node.health_addr=*:9200;\
      socket.ssl_identity=name;\
      socket.ssl_cert=/etc/mysql/hauberk/server.pem;\
      socket.ssl_key=/etc/mysql/hauberk/server-key.pem;\
      socket.ssl_ca=/etc/mysql/hauberk/ca.pem"
    - --wsrep-sst-receive-address=127.0.0.1:4444
    - --binlog-format=ROW
    - --innodb-autoinc-lock-mode=2
    - --innodb-flush-log-at-trx-commit=2  # not safe with pc.durable=no
  environment:
    MARIADB_ROOT_PASSWORD: ${MARIADB_ROOT_PASSWORD:?write a password into the file .env}
  depends_on:
    certificates:
      condition: service_completed_successfully
  healthcheck:
    test: hauberk-health
    interval: 5s
    timeout: 3s
    retries: 2
    start_period: 24h  # time for an SST; the period ends when the server is Synced
  stop_grace_period: 5m
  restart: always

services:
  # Runs at each `up`, and ends. No server mounts the volume with the CA's key.
  certificates:
    image: localhost/hauberk-mariadb
    pull_policy: never
    user: root
    entrypoint: [hauberk-certificates]
    command: [install]
    tmpfs: [/var/lib/mysql]  # in place of a new anonymous volume at each run
    volumes:
      - authority:/authority
      - db1-keys:/servers/db1
      - db2-keys:/servers/db2
      - db3-keys:/servers/db3

  db1:
    <<: *server
    hostname: db1
    ports: ["127.0.0.1:3301:3306"]
    volumes: ["db1-data:/var/lib/mysql", "db1-keys:/etc/mysql/hauberk:ro"]

  db2:
    <<: *server
    hostname: db2
    ports: ["127.0.0.1:3302:3306"]
    volumes: ["db2-data:/var/lib/mysql", "db2-keys:/etc/mysql/hauberk:ro"]

  db3:
    <<: *server
    hostname: db3
    ports: ["127.0.0.1:3303:3306"]
    volumes: ["db3-data:/var/lib/mysql", "db3-keys:/etc/mysql/hauberk:ro"]

volumes:
  authority:
  db1-data:
  db1-keys:
  db2-data:
  db2-keys:
  db3-data:
  db3-keys:
