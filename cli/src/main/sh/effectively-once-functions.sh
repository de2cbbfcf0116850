# shellcheck shell=bash
# The functions that the manual's procedures use. Load them with: source effectively-once-functions.sh
#
# They need curl and jq, and act on the worker at $CONNECT. begin_at also needs GNU date, Kafka's scripts and a broker
# at $KAFKA. The file is loaded into an operator's own shell, so only subshells set options or exit.

# connect METHOD PATH [JSON]: retries the request for a minute while the workers are busy
connect() {
  # The procedures insert connector names into the path unencoded, and "orders#2" must not address "orders".
  local answer target=${2// /%20}
  target=${target//[#]/%23}
  if [[ $target != *=* ]]; then target=${target//[?]/%3F}; fi
  for _ in {1..60}; do
    answer=$(curl -sS -m 120 -X "$1" -H 'Content-Type: application/json' ${3+--data-binary @-} \
      -w ' %{http_code}' "$CONNECT$target" <<<"${3-}") || return
    case $answer in
      *' 2'??) if [ "$1" = GET ]; then printf '%s\n' "${answer% *}"; fi; return ;;
      *'already exists'*) break ;;
      *' 409' | *' 500') sleep 1 ;;
      *) break ;;
    esac
  done
  echo "$1 $2 failed: $answer" >&2
  return 1
}

# connector_path NAME: the name is encoded, because "orders#2" would otherwise mean the connector "orders"
connector_path() {
  jq -rn --arg name "$1" '"/connectors/" + ($name | @uri)'
}

# await_status NAME CONDITION
await_status() {
  local status
  for _ in {1..120}; do
    status=$(curl -sS -m 10 "$CONNECT$(connector_path "$1")/status") || return
    if [ "$(jq "$2" <<<"$status")" = true ]; then return; fi
    sleep 1
  done
  echo "$1 is not ready: $status" >&2
  return 1
}

stop_connector() {
  connect PUT "$(connector_path "$1")/stop" && await_status "$1" '.connector.state == "STOPPED" and .tasks == []'
}

# config_of NAME: prints the configuration, with an explicit consumer name
config_of() {
  connect GET "$(connector_path "$1")/config" | jq '
    def keep(key): if (.[key] // "") == "" then .[key] = .name else . end;
    if ."connector.class" | test("DedupeJdbc") then keep("dedupe.consumer") else . end'
}

# check_replay NAME: fails if the configuration can apply events twice
check_replay() {
  local config option='def option($key): .[$key] // "" | ascii_downcase | gsub(" "; "");'
  config=$(connect GET "$(connector_path "$1")/config") || return
  jq "$option"'
    if option("behavior.on.too.old") == "apply" then "behavior.on.too.old is apply"
    elif option("dedupe.mode") == "none" and option("version.from") == "" then "dedupe.mode is none"
    elif option("accept.risks") | test("rollover-duplicates")
      then "a data stream or an alias indexes a record from before a rollover again; use effectively-once replay"
    elif option("connector.class") | test("idempotenthttp|smtpsink") | not then empty
    elif [option("delivery.table", "idempotency.key.header", "idempotency.key.body.field", "webhook.secrets")] | add == ""
      then "it has neither delivery.table nor idempotency keys"
    else empty end | "Events could have their effect twice: \(.)\n" | halt_error(1)' <<<"$config"
}

# create_stopped NAME: creates the connector from NAME.config, stopped and without offsets
create_stopped() {
  local connector
  connector=$(jq '{name, config: ., initial_state: "STOPPED"}' <"$1.config") || return
  connect DELETE "$(connector_path "$1")" 2>/dev/null || true
  connect POST /connectors "$connector" && stop_connector "$1" && connect DELETE "$(connector_path "$1")/offsets"
}

# set_offsets SINK TOPIC:PARTITION:OFFSET...: moves a stopped sink to the lowest specified offset of each partition
set_offsets() {
  local offsets
  offsets=$(printf '%s\n' "${@:2}" | jq -Rn '
    [inputs | select(. != "") | split(":") | .[1:] |= map(tonumber)] | group_by(.[:2]) | {offsets: map(min |
      {partition: {kafka_topic: .[0], kafka_partition: .[1]}, offset: {kafka_offset: (.[2] // error("no offset"))}})}') &&
    connect PATCH "$(connector_path "$1")/offsets" "$offsets"
}

# begin_at SINK TIME: moves a stopped sink to the first record since TIME, or to the "end"
begin_at() {
  local topics output millis= failed= offset='^[^: ]+:[0-9]+:[0-9]+$'
  topics=$(connect GET "$(connector_path "$1")/config" | jq -er '."topics.regex" // (.topics | gsub(" *, *"; "|"))') || return
  if [ "${2:?}" != end ]; then millis=$(date -d "$2" +%s%3N) || return; fi
  output=$(exec 2>&1
    kafka-get-offsets.sh --bootstrap-server "$KAFKA" --topic "$topics" &&
      if [ -n "$millis" ]; then kafka-get-offsets.sh --bootstrap-server "$KAFKA" --topic "$topics" --time "$millis"; fi
  ) || failed=true
  grep -Ev "$offset" <<<"$output" >&2 || true
  # Kafka's script omits a partition whose leader doesn't respond, and still exits with 0.
  if [ -n "$failed" ] || grep -q 'Skip getting offsets' <<<"$output"; then
    echo "No offset of $1 was changed, because Kafka didn't give those of every partition" >&2
    return 1
  fi
  set_offsets "$1" "$(grep -E "$offset" <<<"$output")"
}

# partitions_behind SINK...: lists the partitions in which the connector "mirror" is behind a sink at $OLD_CONNECT
partitions_behind() {
  local mirror name offsets
  mirror=$(connect GET /connectors/mirror/offsets) || return
  for name in "$@"; do
    offsets=$(CONNECT=${OLD_CONNECT:?} connect GET "$(connector_path "$name")/offsets") || return
    jq -r --argjson mirror "$mirror" '
      ([$mirror.offsets[] | {"\(.partition.topic)-\(.partition.partition)": (.offset.offset + 1)}] | add) as $mirrored |
      .offsets[] | "\(.partition.kafka_topic)-\(.partition.kafka_partition)" as $partition |
      select(.offset.kafka_offset > ($mirrored[$partition] // 0)) | $partition' <<<"$offsets" || return
  done
}

# set_generation SINK GENERATION: appends GENERATION to the consumer name, the index names and the key prefix
set_generation() {
  local config
  config=$(config_of "$1" | jq -e --arg suffix "-${2:?}" '
    def warn(text): . as $input | "Warning: \(text)\n" | stderr | $input;
    def renamed: if endswith($suffix)
      then warn("\(.) keeps its name. Unless you are repeating this step, choose another generation.")
      else . + $suffix end;
    def append(key; default): .[key] = (.[key] // default | renamed);
    def append_to_map(key): if (.[key] // "") == "" then .
      else .[key] |= ([splits(",") | gsub("^ +| +$"; "") | select(. != "") | renamed] | join(",")) end;
    if ."dedupe.consumer" then append("dedupe.consumer"; "") else . end |
    if ."delivery.consumer" then append("delivery.consumer"; "") else . end |
    if ."connector.class" | test("Elasticsearch") | not then .
    elif (."data.stream.type" // "" | ascii_downcase) | . != "" and . != "none" then append("data.stream.namespace"; "${topic}")
    else append("index.name.format"; "${topic}") end |
    append_to_map("topic.index.map") |
    append_to_map("topic.to.external.resource.mapping") | append_to_map("topic.to.existing.resource.mapping") |
    if ."idempotency.key.header" // ."idempotency.key.body.field" // ."webhook.secrets"
      then append("idempotency.key.prefix"; "key")
    elif ."credentials.file" then warn("if credentials.file has webhook.secrets, set a new idempotency.key.prefix yourself.")
    else . end') &&
    connect PUT "$(connector_path "$1")/config" "$config"
}

# Each function below is a whole step of the runbook, and ends at its first error. None relies on set -e for that,
# because bash ignores that option in a function that is called before && or ||.

# resume_connectors NAME...
resume_connectors() (
  : "${1:?name a connector}"
  for name in "$@"; do connect PUT "$(connector_path "$name")/resume" || exit; done
)

# reset_offsets NAME...: stops the connectors, and deletes their offsets
reset_offsets() (
  : "${1:?name a connector}"
  for name in "$@"; do
    stop_connector "$name" && connect DELETE "$(connector_path "$name")/offsets" || exit
  done
)

# begin_anew TIME GENERATION SINK...: stops the sinks, and moves them to TIME under new names
begin_anew() (
  set -o pipefail
  : "${3:?give a time, a generation and a sink}"
  for name in "${@:3}"; do
    stop_connector "$name" && set_generation "$name" "$2" && begin_at "$name" "$1" || exit
  done
)

# sort_snapshot SOURCE TABLE COLUMN: stops Debezium, and sorts the table's snapshots unless it has a custom query
sort_snapshot() (
  set -uo pipefail
  config=$(config_of "$1" | jq --arg table "$2" --arg column "$3" --arg list snapshot.select.statement.overrides '
    .[$list] |= ((. // "") / "," + [$table] | unique | join(",")) |
    .[$list + "." + $table] //= "select * from \($table) order by \($column)"') || exit
  stop_connector "$1" && connect PUT "$(connector_path "$1")/config" "$config"
)

# start_snapshot SOURCE [SLOT psql ARGUMENT...]: makes Debezium take a snapshot, and drops the slot if it is unusable
start_snapshot() (
  set -u
  stop_connector "$1" || exit
  if [ $# -gt 1 ]; then
    "$3" "${@:4}" -c "select pg_drop_replication_slot(slot_name) from pg_replication_slots
      where slot_name = '$2' and (wal_status = 'lost' or confirmed_flush_lsn > pg_current_wal_lsn())" || exit
  fi
  connect DELETE "$(connector_path "$1")/offsets" && resume_connectors "$1"
)

# drain_slot SOURCE SLOT psql ARGUMENT...: waits for the end of the log, stops Debezium, and drops its offsets and slot
drain_slot() (
  set -uo pipefail
  end=$("$3" "${@:4}" -XAtc 'select pg_current_wal_lsn()') || exit
  published=f
  while [ "$published" = f ]; do
    sleep 1
    published=$("$3" "${@:4}" -XAtc "select confirmed_flush_lsn >= '$end' from pg_replication_slots
      where slot_name = '$2'") || exit
  done
  [ "$published" = t ] || { echo 'The slot was not found.' >&2; exit 1; }
  # Without offsets, the connector would publish its tables again when it is resumed.
  config=$(config_of "$1" | jq '."former.snapshot.mode" //= (."snapshot.mode" // "initial") |
    ."snapshot.mode" = "no_data"') || exit
  stop_connector "$1" &&
    connect PUT "$(connector_path "$1")/config" "$config" &&
    connect DELETE "$(connector_path "$1")/offsets" &&
    "$3" "${@:4}" -c "select pg_drop_replication_slot('$2')"
)

# resume_on_new_slot SOURCE: resumes Debezium after drain_slot, and restores its snapshot mode once it streams
resume_on_new_slot() (
  set -uo pipefail
  resume_connectors "$1" || exit
  streams=false
  while [ "$streams" = false ]; do
    sleep 1
    await_status "$1" '.tasks[0].state == "RUNNING"' || exit
    streams=$(connect GET "$(connector_path "$1")/offsets" | jq 'any(.offsets[].offset; has("lsn_commit"))') || exit
  done
  config=$(config_of "$1" | jq '."snapshot.mode" = (."former.snapshot.mode" // ."snapshot.mode") |
    del(."former.snapshot.mode")') || exit
  connect PUT "$(connector_path "$1")/config" "$config"
)

# The remaining functions move the connectors $SOURCES and $SINKS from $OLD_CONNECT to $CONNECT, and the topics that
# match $TOPICS from $OLD_KAFKA to $KAFKA. They keep their files in the current directory.

# start_mirror [FILE]: starts MirrorMaker as the connector "mirror", with additional options from a JSON file
start_mirror() (
  set -u
  # The defaults of the policy, the isolation level and the converters would rename the topics, copy aborted records
  # and change event IDs, so the file can't replace these options.
  config=$(jq -n --arg old "$OLD_KAFKA" --arg new "$KAFKA" --arg topics "$TOPICS" --slurpfile further "${1-/dev/null}" '
    $further[0] + {
      "connector.class": "org.apache.kafka.connect.mirror.MirrorSourceConnector",
      "source.cluster.alias": "old",
      "source.cluster.bootstrap.servers": $old,
      "target.cluster.alias": "new",
      "target.cluster.bootstrap.servers": $new,
      "topics": $topics,
      "replication.policy.class": "org.apache.kafka.connect.mirror.IdentityReplicationPolicy",
      "source.consumer.isolation.level": "read_committed",
      "key.converter": "org.apache.kafka.connect.converters.ByteArrayConverter",
      "value.converter": "org.apache.kafka.connect.converters.ByteArrayConverter",
      "header.converter": "org.apache.kafka.connect.converters.ByteArrayConverter",
      "replication.factor": "-1",
      "offset-syncs.topic.replication.factor": "-1"
    }') || exit
  connect PUT /connectors/mirror/config "$config" && resume_connectors mirror
)

# save_configs: saves each connector's configuration as NAME.config, and the variables as move.env
save_configs() (
  set -uo pipefail
  # The files can contain passwords. The umask protects a new file, and chmod one that already exists.
  umask 077
  for name in $SOURCES $SINKS; do
    config=$(CONNECT=$OLD_CONNECT config_of "$name") && printf '%s\n' "$config" >"$name.config" || exit
    chmod -- 600 "$name.config" || exit
  done
  variables=$(declare -p OLD_CONNECT OLD_KAFKA CONNECT KAFKA SOURCES SINKS TOPICS "${!EFFECTIVELY_ONCE_@}") || exit
  printf '%s\n' "$variables" >move.env && chmod 600 move.env
)

# stop_old_sources: stops the sources on the old cluster, and saves their offsets as NAME.offsets
stop_old_sources() (
  set -u
  CONNECT=$OLD_CONNECT
  for name in $SOURCES; do
    stop_connector "$name" && connect GET "$(connector_path "$name")/offsets" >"$name.offsets" || exit
  done
)

# create_connectors: stops the mirror, and creates the saved connectors, stopped and without offsets
create_connectors() (
  set -u
  stop_connector mirror || exit
  for name in $SOURCES $SINKS; do create_stopped "$name" || exit; done
)

# move_connectors: stops the old sinks, creates the saved connectors, and restores the sources' saved offsets
move_connectors() (
  set -u
  for name in $SINKS; do CONNECT=$OLD_CONNECT stop_connector "$name" || exit; done
  create_connectors || exit
  for name in $SOURCES; do
    offsets=$(jq 'select(.offsets != [])' "$name.offsets") || exit
    if [ -n "$offsets" ]; then connect PATCH "$(connector_path "$name")/offsets" "$offsets" || exit; fi
  done
)

# recover_schema_history SOURCE: configures the saved MySQL connector to rebuild its schema history in a new topic
recover_schema_history() (
  set -u
  config=$(jq '."snapshot.mode" = "recovery" | ."schema.history.internal.kafka.topic" += "-moved"' "$1.config") || exit
  connect PUT "$(connector_path "$1")/config" "$config"
)
