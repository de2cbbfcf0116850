#!/bin/sh
# Creates the dead letter queues (DLQs) of the samples in this directory, with unlimited retention: create-queues.sh localhost:9092
# Connect would create them with the brokers' retention period, and a dead letter has the timestamp of its event.
# With LogAppendTime as the brokers' default, a dead letter would lose the timestamp that a redrive may need.
# Additional arguments are passed to kafka-topics.sh, which must be in PATH: --command-config client.properties
set -eu
: "${1:?usage: create-queues.sh HOST:PORT-OF-A-BROKER [OPTION ...]}"
queues=$(find "$(dirname "$0")" -name '*.json' -exec sed -n 's/.*"errors.deadletterqueue.topic.name": *"\([^"]*\)".*/\1/p' {} + | sort -u)
for queue in $queues; do
  kafka-topics.sh --bootstrap-server "$@" --create --if-not-exists --topic "$queue" \
    --config retention.ms=-1 --config retention.bytes=-1 --config message.timestamp.type=CreateTime
done
