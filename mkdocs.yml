# The manual as a site: bin/site build, or bin/site serve
site_name: Effectively Once
site_description: Kafka Connect plugins with which a duplicate, a replay, a crash or a late event has no second effect.
repo_url: https://github.com/effectivelyonce/effectively-once
edit_uri: ""
site_dir: target/site
use_directory_urls: false

strict: true
validation:
  omitted_files: warn
  absolute_links: warn
  unrecognized_links: warn
  anchors: warn
# Alerts of released versions link to these pages, which only lead on.
not_in_nav: |
  /kubernetes.md
  /metrics.md
  /monitoring.md
  /worker-configuration.md

hooks: [.github/mkdocs_hooks.py]
plugins: [search]
theme:
  name: material
  font: false
  features: [content.code.copy, navigation.footer, navigation.indexes, navigation.tabs, search.highlight]
  palette:
    primary: teal
markdown_extensions:
  - tables
  - pymdownx.highlight
  - pymdownx.superfences
  # The pages are read on GitHub too, so lists are indented and anchors named as there.
  - mdx_truly_sane_lists:
      nested_indent: 3
  - toc:
      permalink: true
      slugify: !!python/object/apply:pymdownx.slugs.slugify {kwds: {case: lower}}

nav:
  - README.md
  - Getting started:
      - getting-started/start.md
      - getting-started/install.md
      - getting-started/how-it-works.md
      - getting-started/guarantees.md
      - getting-started/worked-example.md
  - Guides:
      - Whole pipelines:
          - guides/spring.md
          - guides/outbox-to-email.md
          - guides/kafka-to-kafka.md
          - guides/joined-document.md
      - Outbox:
          - guides/outbox-recipe.md
          - guides/polling-outbox.md
          - guides/ordering-and-versions.md
      - All sinks:
          - guides/event-ids.md
          - guides/avro.md
      - guides/testing.md
      - Databases:
          - guides/jdbc-statements.md
          - guides/jdbc-table-mode.md
          - guides/jdbc-batches.md
          - guides/change-capture.md
          - guides/mysql.md
          - guides/cloud-databases.md
      - guides/elasticsearch-sink.md
      - HTTP:
          - guides/effects-outside.md
          - guides/http-requests.md
      - Switching:
          - guides/from-eventrouter.md
          - guides/from-jdbc-sinks.md
          - guides/from-confluent-elasticsearch.md
          - guides/from-http-sinks.md
  - Operating:
      - operating/worker-configuration.md
      - operating/kubernetes.md
      - operating/monitoring.md
      - operating/retention.md
      - operating/errors.md
      - operating/command.md
      - operating/verify.md
      - operating/evidence.md
      - operating/by-rest.md
      - operating/jdbc-outages.md
      - operating/claims.md
      - operating/polled-outbox.md
      - operating/performance.md
      - operating/slow-server.md
  - Runbook:
      - runbook/README.md
      - runbook/failover.md
      - runbook/backfill-statement.md
      - runbook/fewer-rebalances.md
      - runbook/grow-partitions.md
      - runbook/growing-events.md
      - runbook/horizon.md
      - runbook/move-index.md
      - runbook/rebuild-table.md
      - runbook/recreated-topic.md
      - runbook/redrive.md
      - runbook/rename-connector.md
      - runbook/replay.md
      - runbook/reset-one-partition.md
      - runbook/second-consumer.md
      - runbook/unknown-requests.md
      - runbook/upgrade.md
  - Reference:
      - reference/outbox-smt.md
      - reference/outbox-source.md
      - reference/dedupe-jdbc-sink.md
      - reference/es-versioned-sink.md
      - reference/idempotent-http-sink.md
      - reference/metrics.md
      - reference/http-responses.md
      - reference/sqlstates.md
      - reference/eventrouter-differences.md
      - reference/stored-data.md
      - compatibility.md
  - Contributing:
      - contributing/README.md
      - contributing/design.md
      - contributing/guarantee-tests.md
      - contributing/fault-runs.md
      - contributing/simulation.md
