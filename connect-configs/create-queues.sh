#!/bin/sh
# Creates the dead letter queues of the samples in this folder, so that they keep their letters: create-queues.sh localhost:9092
# Connect would create them with the brokers' retention, and a dead letter is as old as its event.
# With LogAppendTime as the brokers' default, a dead letter would lose the timestamp that a re-drive may need.
# Further arguments go to kafka-topics.sh, which must be in PATH: --command-config client.properties
set -eu
: "${1:?usage: create-queues.sh HOST:PORT-OF-A-BROKER [OPTION ...]}"
queues=$(find "$(dirname "$0")" -name '*.json' -exec sed -n 's/.*"errors.deadletterqueue.topic.name": *"\([^"]*\)".*/\1/p' {} + | sort -u)
for queue in $queues; do
  kafka-topics.sh --bootstrap-server "$@" --create --if-not-exists --topic "$queue" \
    --config retention.ms=-1 --config retention.bytes=-1 --config message.timestamp.type=CreateTime
done
