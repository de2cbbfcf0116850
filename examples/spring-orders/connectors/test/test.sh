#!/usr/bin/env bash
# Tests the connectors of the ledger and the index without Kafka or a worker, as a CI job would.
# It needs effectively-once, psql and curl on the PATH, and test servers in PGHOST, PGPORT, PGUSER, PGPASSWORD and ELASTICSEARCH_URL.
set -euo pipefail
cd "$(dirname "${BASH_SOURCE[0]}")"

# Each run has an empty database and an empty index, because a sink remembers the events of an earlier run.
name=orders_test_$$
psql -Xq postgres -c "create database $name"
trap 'psql -Xq postgres -c "drop database $name with (force)"; curl -s -X DELETE "$ELASTICSEARCH_URL/$name" >/dev/null' EXIT
psql -Xq "$name" --set ON_ERROR_STOP=1 --file ../ledger.sql

export EFFECTIVELY_ONCE_TARGET_PASSWORD=$PGPASSWORD
effectively-once test ../orders-ledger.json --records ledger.jsonl \
  --target "jdbc:postgresql://$PGHOST:$PGPORT/$name" --user "$PGUSER"
diff - <(psql -XAt "$name" -c 'select amount from entries order by occurred_at' -c 'table balances') <<'END'
39.80
-30.00
ada@example.com|9.80
END

effectively-once test ../orders-search.json --records search.jsonl --target "$ELASTICSEARCH_URL" --set "index.name.format=$name"
curl -fsS "$ELASTICSEARCH_URL/$name/_source/3f0c8a52-6d1e-4b7a-9c35-0e2f7d41b9a6" | grep '"status":"paid"'

echo "The connectors passed."
