# The sample shop with its servers, for a machine that has only Docker. The second command delivers an order twice.
#
#   docker compose up --detach
#   docker compose run --rm demo
#
# docs/getting-started/container.md has the addresses, the dashboard, and what to do if a container doesn't start.

# Each container starts only when those that it needs are healthy, so the checks run every few seconds. Failed checks
# don't count during the start period, which allows for a slow laptop that starts three JVMs at once.
x-health: &health
  interval: 5s
  timeout: 30s
  retries: 24
  start_period: 10m

# Every port is published on loopback only, so a password that everybody knows is enough. A file .env can set another.
x-password: &password ${POSTGRES_PASSWORD:-choose-one}

services:
  kafka:
    # not 4.3.0 to 4.4.0, see "Hanging transactions" in docs/operating/troubleshooting.md
    image: apache/kafka:4.2.2
    environment:
      KAFKA_NODE_ID: "1"
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@localhost:9093
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_LISTENERS: INSIDE://:19092,OUTSIDE://:9092,CONTROLLER://localhost:9093
      KAFKA_ADVERTISED_LISTENERS: INSIDE://kafka:19092,OUTSIDE://localhost:9092
      KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: INSIDE:PLAINTEXT,OUTSIDE:PLAINTEXT,CONTROLLER:PLAINTEXT
      KAFKA_INTER_BROKER_LISTENER_NAME: INSIDE
      KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: "1"
      KAFKA_TRANSACTION_STATE_LOG_REPLICATION_FACTOR: "1"
      KAFKA_TRANSACTION_STATE_LOG_MIN_ISR: "1"
      KAFKA_SHARE_COORDINATOR_STATE_TOPIC_REPLICATION_FACTOR: "1"
      KAFKA_SHARE_COORDINATOR_STATE_TOPIC_MIN_ISR: "1"
      # The sinks of the outboxes create missing topics, as the sources would. Otherwise their consumers log a warning twice a second.
      KAFKA_AUTO_CREATE_TOPICS_ENABLE: "true"
      KAFKA_NUM_PARTITIONS: "4"
      KAFKA_LOG_DIRS: /var/lib/kafka/data
      # Kafka's images contain a JRE with CVE-2026-114938. This flag disables the affected code, here and in the worker.
      KAFKA_OPTS: -XX:-UseBASE64Intrinsics
    volumes:
      - kafka:/var/lib/kafka/data
    ports:
      # the first number is also in KAFKA_ADVERTISED_LISTENERS
      - "127.0.0.1:9092:9092"
    healthcheck:
      <<: *health
      # Kafka's own tools would start a JVM each time
      test: ["CMD", "bash", "-c", "exec 3<>/dev/tcp/localhost/19092"]

  postgres:
    image: postgres:18
    command: ["postgres", "-c", "wal_level=logical"]
    environment:
      POSTGRES_PASSWORD: *password
      POSTGRES_USER: postgres
      SQL_FOLDER: /sql
    ports:
      - "127.0.0.1:5432:5432"
    volumes:
      - postgres:/var/lib/postgresql
      - ./connect-configs/sql:/sql:ro
      - ./connect-configs/sql/create.sh:/docker-entrypoint-initdb.d/create.sh:ro
    healthcheck:
      <<: *health
      # Connects by the container's name, as the worker does: on 127.0.0.1 the server asks for no password, and while it creates the
      # databases it listens only on its socket. Reads the last table of each database, which an interrupted start leaves out.
      test:
        - CMD-SHELL
        - >-
          export PGPASSWORD="$$POSTGRES_PASSWORD" &&
          psql -h "$$HOSTNAME" -U postgres -d shop -c 'select from outbox limit 0' &&
          psql -h "$$HOSTNAME" -U postgres -d business -c 'select from invoices_naive limit 0'
      # A wrong password never heals, and this server starts in seconds.
      start_period: 1m

  elasticsearch:
    # the last patch of the newest minor version that is tested
    image: docker.elastic.co/elasticsearch/elasticsearch:9.5.7
    environment:
      discovery.type: single-node
      xpack.security.enabled: "false"
      # otherwise no index is created on a disk that is 90 % full
      cluster.routing.allocation.disk.threshold_enabled: "false"
      ES_JAVA_OPTS: -Xms512m -Xmx512m
    volumes:
      - elasticsearch:/usr/share/elasticsearch/data
    ports:
      - "127.0.0.1:9200:9200"
    healthcheck:
      <<: *health
      test: ["CMD", "curl", "--silent", "--fail", "http://localhost:9200/_cluster/health?wait_for_status=yellow&timeout=5s"]

  # Receives the shop's mails and relays none. Its page shows them: http://localhost:8025
  mailpit:
    image: axllent/mailpit:v1.35.2
    environment:
      MP_DATABASE: /data/mails.db
      MP_DISABLE_VERSION_CHECK: "true"
      MP_SMTP_DISABLE_RDNS: "true"
    volumes:
      - mailpit:/data
    ports:
      - "127.0.0.1:8025:8025"
    healthcheck:
      <<: *health
      test: ["CMD", "/mailpit", "readyz"]

  connect:
    build: .
    # Each "up" builds the image, which takes seconds unless the checkout has changed.
    pull_policy: build
    # The shop's copy of a table needs transactions, and the other containers reach the worker over Compose's network.
    command:
      - sh
      - -c
      - >-
        cat /connect-configs/worker.properties /connect-configs/worker-transactions.properties >/tmp/worker.properties &&
        echo listeners=http://:8083 >>/tmp/worker.properties &&
        exec /opt/kafka/bin/connect-distributed.sh /tmp/worker.properties
    # the sinks wait up to 25 seconds for the replies to their last mails and requests
    stop_grace_period: 30s
    environment:
      KAFKA_BOOTSTRAP_SERVERS: kafka:19092
      POSTGRES_HOST: postgres
      POSTGRES_PORT: "5432"
      # This stack's database has no certificate.
      POSTGRES_SSLMODE: disable
      POSTGRES_USER: postgres
      POSTGRES_PASSWORD: *password
      ELASTICSEARCH_URL: http://elasticsearch:9200
      SMTP_HOST: mailpit
      SMTP_PORT: "1025"
      # your mail provider, for the connector sink-emails, which isn't created automatically
      MAIL_API_URL: ${MAIL_API_URL:-}
      MAIL_API_KEY: ${MAIL_API_KEY:-}
      # for the command: docker compose exec connect effectively-once status
      EFFECTIVELY_ONCE_CONNECT: http://localhost:8083
      EFFECTIVELY_ONCE_WORKER_CONFIG: /tmp/worker.properties
      KAFKA_HOME: /opt/kafka
      KAFKA_HEAP_OPTS: -Xms256m -Xmx1g
      LOG_DIR: /tmp/connect-logs
      # exports the worker's metrics, also if Prometheus doesn't run
      KAFKA_OPTS: -javaagent:/opt/jmx-exporter/jmx_prometheus_javaagent-1.0.1.jar=9404:/connect-configs/monitoring/jmx-exporter.yml -XX:-UseBASE64Intrinsics
    ports:
      - "127.0.0.1:8083:8083"
    volumes:
      - ./connect-configs:/connect-configs:ro
    depends_on:
      kafka:
        condition: service_healthy
      postgres:
        condition: service_healthy
      elasticsearch:
        condition: service_healthy
      mailpit:
        condition: service_healthy
    healthcheck:
      <<: *health
      test: ["CMD", "wget", "-q", "-O", "/dev/null", "http://localhost:8083/health"]

  create-queues:
    image: apache/kafka:4.4.0
    # The sinks of the copy create no topic, and would log a warning twice a second before the first order.
    entrypoint:
      - sh
      - -c
      - >-
        export PATH=$$PATH:/opt/kafka/bin &&
        sh /connect-configs/create-queues.sh kafka:19092 &&
        kafka-topics.sh --bootstrap-server kafka:19092 --create --if-not-exists --topic tables.public.orders --partitions 1
    environment:
      # The script starts a JVM for each queue, and each ends before the optimising compiler is of use.
      KAFKA_OPTS: -XX:TieredStopAtLevel=1
    volumes:
      - ./connect-configs:/connect-configs:ro
    depends_on:
      kafka:
        condition: service_healthy

  register-connectors:
    image: curlimages/curl:8.24.0
    # This stack's database and Mailpit have no certificates, so copies of the samples turn TLS off.
    entrypoint:
      - sh
      - -ec
      - |
        cp -r /connect-configs /tmp/samples
        sed -i 's|jdbc:postgresql:[^"]*|&?sslmode=disable|' /tmp/samples/*.json
        sed -i 's/"smtp.host"/"smtp.security": "none", &/' /tmp/samples/sink-smtp.json
        sh /tmp/samples/register.sh http://connect:8083
        sh /tmp/samples/register.sh http://connect:8083 sink-smtp
    volumes:
      - ./connect-configs:/connect-configs:ro
    depends_on:
      connect:
        condition: service_healthy
      create-queues:
        condition: service_completed_successfully

  # The profile keeps "up" from starting it. It depends on no service, because "run" would build and register again.
  demo:
    image: postgres:18
    profiles: [demo]
    entrypoint: ["bash", "/demo/demo.sh"]
    # Ctrl-C doesn't end a shell that is a container's first process.
    init: true
    environment:
      PGHOST: postgres
      PGUSER: postgres
      PGPASSWORD: *password
      MAILPIT: mailpit:8025
      METRICS: connect:9404
    volumes:
      - ./examples/compose:/demo:ro

  prometheus:
    image: prom/prometheus:v3.17.0
    profiles: [monitoring]
    ports:
      - "127.0.0.1:9090:9090"
    volumes:
      - ./connect-configs/monitoring/prometheus.yml:/etc/prometheus/prometheus.yml:ro
      - ./connect-configs/monitoring/alerts.yml:/etc/prometheus/alerts.yml:ro
    depends_on:
      connect:
        condition: service_healthy
    healthcheck:
      <<: *health
      test: ["CMD", "wget", "-q", "-O", "/dev/null", "http://localhost:9090/-/ready"]

  grafana:
    image: grafana/grafana:13.2.3
    profiles: [monitoring]
    environment:
      # anyone who reaches the port can view the dashboards, nobody can change them
      GF_AUTH_ANONYMOUS_ENABLED: "true"
      GF_SECURITY_DISABLE_INITIAL_ADMIN_CREATION: "true"
    ports:
      - "127.0.0.1:3000:3000"
    volumes:
      - ./connect-configs/monitoring/grafana/datasource.yml:/etc/grafana/provisioning/datasources/datasource.yml:ro
      - ./connect-configs/monitoring/grafana/dashboards.yml:/etc/grafana/provisioning/dashboards/dashboards.yml:ro
      - ./connect-configs/monitoring/grafana/effectively-once.json:/var/lib/grafana/dashboards/effectively-once.json:ro
    depends_on:
      prometheus:
        condition: service_healthy
    healthcheck:
      <<: *health
      test: ["CMD", "wget", "-q", "-O", "/dev/null", "http://localhost:3000/api/health"]

volumes:
  kafka:
  postgres:
  elasticsearch:
  mailpit:
