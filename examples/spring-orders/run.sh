#!/usr/bin/env bash
# Starts the application and its connectors, places one order and shows its effects. Then it serves requests until you press Ctrl-C.
# It runs on bin/stack, unless the variables that "bin/stack env" prints are already set.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")"
stack=../../bin/stack
log=target/application.log

stop() {
  if [ -n "${application:-}" ]; then kill "$application" 2>/dev/null && wait "$application" || true; fi
  if [ -n "${started_stack:-}" ]; then "$stack" down; fi
}
trap stop EXIT
trap 'exit 130' INT TERM

# Repeats a command until it succeeds, for up to five minutes.
await() {
  local what=$1 deadline=$((SECONDS + 300))
  shift
  until "$@" >/dev/null 2>&1; do
    if ! kill -0 "$application" 2>/dev/null; then
      echo "The application has stopped. $PWD/$log says why." >&2
      exit 1
    elif ((SECONDS > deadline)); then
      echo "$what did not appear. Look at $CONNECT/connectors?expand=status and at $PWD/$log." >&2
      exit 1
    fi
    sleep 0.5
  done
}

post() { curl --silent --show-error --fail-with-body --header 'Content-Type: application/json' "$@"; }
contains() { [[ $(curl --silent "$1") == *"$2"* ]]; }
booked() { [ "$(psql -XAt ledger -c "select count(*) from entries where order_id = '$1'")" = "$2" ]; }

# Fails while the worker is busy with an earlier change. If the configuration is invalid, it sets the variable refusal.
registered() {
  local response
  refusal=
  response=$(post --data "@$1" "$CONNECT/connectors") && return
  if [[ $response == *'"error_code":400'* ]]; then refusal=$response; else [[ $response == *'already exists'* ]]; fi
}

for program in curl psql; do
  command -v $program >/dev/null || { echo "$program is not installed." >&2; exit 1; }
done

if [ ! -f target/spring-orders.jar ] || [ -n "$(find pom.xml src -newer target/spring-orders.jar)" ]; then
  echo "Building the application ..."
  "$(command -v mvn || echo ../../mvnw)" --quiet package
fi

if [ -z "${CONNECT:-}" ]; then
  if ! "$stack" status >/dev/null 2>&1; then
    echo "Starting the servers ..."
    started_stack=yes
    "$stack" up
  fi
  variables=$("$stack" env)
  eval "$variables"
fi

echo "Creating the databases and the topics ..."
for database in orders ledger; do
  psql -Xq $database -c '' 2>/dev/null || psql -Xq postgres -c "create database $database"
done
psql -Xq ledger --set ON_ERROR_STOP=1 -c 'set client_min_messages = warning' --file connectors/ledger.sql

rm -f $log
java -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -jar target/spring-orders.jar --server.address=127.0.0.1 --server.port=0 >$log 2>&1 &
application=$!

topic() { kafka-topics.sh --bootstrap-server "$KAFKA" --create --if-not-exists --topic "$@" >/dev/null; }
topic spring.order --partitions 4
for sink in ledger search receipts; do
  topic dead-letters.orders-$sink --config retention.ms=-1 --config message.timestamp.type=CreateTime
done

echo "Starting the application and the connectors ..."
await "The application" grep 'Started OrdersApplication' $log
url=http://127.0.0.1:$(sed -n 's/.*Tomcat started on port \([0-9]*\).*/\1/p' $log)
for file in connectors/*.json; do
  await "The connector of $file" registered "$file"
  if [ -n "$refusal" ]; then
    echo "$file: $refusal" >&2
    exit 1
  fi
done

echo "Placing an order and paying it ..."
order=$(post "$url/orders" --data '{"customer": "ada@example.com"}' | sed 's/.*"id":"\([^"]*\)".*/\1/')
post "$url/orders/$order/lines" --data '{"product": "lamp", "quantity": 2, "price": 19.90}' >/dev/null
post "$url/orders/$order/lines" --data '{"product": "bulb", "quantity": 1, "price": 2.70}' >/dev/null
post "$url/orders/$order/payments" --data '{"amount": 42.50}' >/dev/null

document="$ELASTICSEARCH_URL/spring-orders/_doc/$order?filter_path=_version,_source.status,_source.total"
await "The ledger's entries" booked "$order" 3
await "The search document" contains "$document" '"_version":5'
await "The e-mail" contains "$MAIL_API_URL/emails" "$order"

printf '\nThe ledger:\n'
psql -X ledger -P footer=off -c "select customer, amount from entries where order_id = '$order' order by occurred_at" -c 'table balances'
printf 'The search document:\n%s\n' "$(curl --silent "$document")"
printf '\nThe e-mail:\n%s\n' "$(curl --silent "$MAIL_API_URL/emails" | grep -o "{[^{]*${order}[^}]*}")"
printf '\nThe application runs at %s. Press Ctrl-C to stop it.\n' "$url"
wait "$application"
