#!/bin/bash
# Pays an order in the sample shop, has its events delivered twice, and counts the effects: docker compose run --rm demo
# Exits with 1 if a count is wrong. Each run has its own order, so it can be repeated.
# It needs psql with its variables, and the addresses of Mailpit and of the worker's metrics as HOST:PORT.
set -euo pipefail
: "${MAILPIT:?}" "${METRICS:?}"
limit=${WAIT_SECONDS:-120}
order=order-$(date +%s)-$RANDOM

sql() {
  psql --no-psqlrc --quiet --no-align --tuples-only --set=ON_ERROR_STOP=1 --set="order=$order" --dbname="$1" <<<"$2"
}

# PostgreSQL's image has no curl.
get() (
  exec 3<>"/dev/tcp/${1%:*}/${1#*:}" && printf 'GET %s HTTP/1.0\r\nHost: %s\r\n\r\n' "$2" "$1" >&3 && cat <&3
)

rows() { sql business "select count(*) from $1 where order_id = :'order'"; }
mails() { get "$MAILPIT" "/api/v1/search?query=$order" | sed -n 's/.*"messages_count":\([0-9]*\).*/\1/p'; }
counts() { echo "$(rows invoices) $(mails) $(rows invoices_naive)"; }

# Prints how many duplicates the tasks of a sink have skipped since they started.
duplicates() {
  get "$METRICS" /metrics | awk -v sink="connector=\"$1\"" '
    /^kafka_connect_plugins_records_total.*outcome="duplicate"/ && index($0, sink) { sum += $2 }
    END { print sum + 0 }'
}

# Repeats a command while it fails, and fails itself after the time limit.
await() {
  local end=$((SECONDS + limit))
  until "$@" 2>/dev/null; do
    [ $SECONDS -lt $end ] || return 1
    sleep 1
  done
}

# Debezium publishes a row again if it is inserted again, as it does after a crash.
publish_again() {
  sql "$1" "with events as (delete from $2 where aggregateid = :'order' returning *) insert into $2 select * from events"
}

first_delivery_has_ended() { [[ $(counts) =~ ^[1-9]\ [1-9]\ [1-9]$ ]]; }

# One invoice proves nothing before its sink has read the second delivery, so this also waits for the sinks' metrics.
second_delivery_has_ended() {
  local invoices mails control
  read -r invoices mails control <<<"$(counts)"
  [ "$control" -ge 2 ] &&
    { [ "$invoices" -gt 1 ] || [ "$(duplicates sink-business)" -gt "$duplicate_orders" ]; } &&
    { [ "$mails" -gt 1 ] || [ "$(duplicates sink-smtp)" -gt "$duplicate_mails" ]; }
}

if ! sql shop 'select from outbox limit 0' >/dev/null; then
  echo 'The shop does not run. Start it with: docker compose up --detach' >&2
  exit 1
fi

echo "Paying $order."
sql shop "
  begin;
  insert into orders (id, customer, status, total_cents, version) values (:'order', 'ada', 'paid', 4200, 1);
  insert into outbox (aggregatetype, aggregateid, type, version, payload)
    values ('order', :'order', 'OrderPaid', 1, jsonb_build_object('orderId', :'order', 'customer', 'ada',
      'totalCents', 4200, 'lines', '[{\"sku\": \"sku-1\", \"quantity\": 2, \"priceCents\": 2100}]'::jsonb));
  commit;"

ended=false
if await first_delivery_has_ended; then
  echo 'It has its invoice and its mail. Delivering the events of both a second time.'
  duplicate_orders=$(duplicates sink-business)
  duplicate_mails=$(duplicates sink-smtp)
  publish_again shop outbox
  publish_again business email_outbox
  await second_delivery_has_ended && ended=true
fi

read -r invoices mails control <<<"$(counts)"
printf '\n%-42s %8s %6s\n' '' expected found
printf '%-42s %8s %6s\n' invoices 1 "$invoices" mails 1 "$mails" 'invoices without deduplication (control)' 2 "$control"
if ! $ended; then
  echo "The sinks haven't read both deliveries within $limit seconds. See: docker compose exec connect effectively-once status" >&2
  exit 1
fi
[ "$invoices $mails $control" = '1 1 2' ]
