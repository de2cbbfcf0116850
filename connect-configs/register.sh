#!/bin/sh
# POSTs the connectors in this directory to a worker: register.sh http://localhost:8083
# It omits the two that send email. In the worker's environment, sink-emails needs MAIL_API_URL and MAIL_API_KEY, and sink-smtp needs SMTP_HOST and SMTP_PORT.
# To register specific connectors, list them: register.sh http://localhost:8083 sink-emails
set -eu
worker=${1:?usage: register.sh URL-OF-THE-WORKER [CONNECTOR ...]}
shift
if [ $# -eq 0 ]; then
  set -- source-outbox source-email-outbox source-tables sink-business sink-naive sink-products sink-tables sink-indices
fi
folder=$(dirname "$0")
answer=$(mktemp)
trap 'rm -f "$answer"' EXIT

# A starting worker doesn't respond at first, and then returns 404 or 5xx for a few seconds.
began=$(date +%s)
until status=$(curl --silent --output "$answer" --write-out '%{http_code}' --max-time 10 "$worker/connectors") && [ "$status" = 200 ]; do
  waited=$(($(date +%s) - began))
  if [ "$waited" -ge 60 ] || { [ "$waited" -ge 15 ] && [ "$status" -gt 0 ] && [ "$status" -lt 500 ]; }; then
    [ "$status" = 000 ] && status='no answer'
    echo "$worker/connectors: $status. Is this the address of a Kafka Connect worker, and does it run?" >&2
    exit 1
  fi
  sleep 1
done

for connector in "$@"; do
  if [ ! -f "$folder/$connector.json" ]; then
    echo "$connector: there is no $folder/$connector.json" >&2
    exit 1
  fi
  tries=0
  until
    : >"$answer"
    status=$(curl --silent --show-error --output "$answer" --write-out '%{http_code}' --retry 30 --retry-all-errors --retry-delay 1 \
      --header 'Content-Type: application/json' --data "@$folder/$connector.json" "$worker/connectors")
    # 409 means either that the connector exists, or that the worker is still busy with the previous change.
    [ "$status" != 409 ] || grep -q 'already exists' "$answer" || [ "$tries" -ge 30 ]
  do
    tries=$((tries + 1))
    sleep 1
  done
  if [ "$status" = 201 ]; then
    echo "$connector: created"
  elif [ "$status" = 409 ] && grep -q 'already exists' "$answer"; then
    echo "$connector: there already"
  else
    echo "$connector: refused ($status): $(cat "$answer")" >&2
    if grep -q 'ConfigValueInfo.errors()' "$answer"; then
      echo "Debezium's connector says this if it can't enter the database: check that it is there, and its user and password." >&2
    fi
    exit 1
  fi
done
