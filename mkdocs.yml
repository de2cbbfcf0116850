# The manual as a site: bin/site build, or bin/site serve
site_name: Effectively Once
site_description: Kafka Connect plugins that apply each event once, despite duplicates and crashes.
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

hooks: [.github/mkdocs_hooks.py]
plugins: [search]
extra_css: [site.css]
theme:
  name: material
  font: false
  features: [content.code.copy, navigation.footer, navigation.indexes, navigation.tabs, search.highlight]
  palette:
    primary: teal
markdown_extensions:
  - tables
  - pymdownx.highlight
  - pymdownx.superfences:
      custom_fences:
        - name: mermaid
          class: mermaid
          format: !!python/name:pymdownx.superfences.fence_code_format
  # The pages are read on GitHub too, so lists are indented and anchors named as there.
  - mdx_truly_sane_lists:
      nested_indent: 3
  - toc:
      permalink: true
      slugify: !!python/object/apply:pymdownx.slugs.slugify {kwds: {case: lower}}

nav:
  - Home: README.md
  - Get started:
      - getting-started/quickstart.md
      - getting-started/container.md
      - getting-started/install.md
      - getting-started/concepts.md
      - getting-started/how-it-works.md
      - getting-started/guarantees.md
      - getting-started/limitations.md
  - Build:
      - Publish events:
          - guides/spring.md
          - guides/outbox-debezium.md
          - guides/outbox-polling.md
          - guides/other-producers.md
      - Apply events:
          - guides/jdbc-statements.md
          - guides/jdbc-tables.md
          - guides/change-data-capture.md
          - guides/mysql.md
          - guides/elasticsearch.md
          - guides/http.md
          - guides/smtp.md
          - guides/templates.md
          - guides/sagas.md
      - guides/existing-events.md
      - guides/testing.md
      - guides/changes.md
      - guides/from-listeners.md
      - guides/migrating.md
      - Recipes:
          - recipes/receipt.md
          - recipes/joined-document.md
          - recipes/stored-function.md
          - recipes/schema-registries.md
  - Operate:
      - operating/go-live.md
      - operating/production-checklist.md
      - operating/monitoring.md
      - operating/troubleshooting.md
      - operating/cli.md
      - Runbooks:
          - runbook/dead-letters.md
          - runbook/replay.md
          - runbook/failover.md
          - runbook/another-cluster.md
          - runbook/topics-and-indices.md
      - operating/performance.md
      - compatibility.md
      - upgrading.md
  - Reference:
      - Options:
          - outbox-smt: reference/outbox-smt.md
          - outbox-source: reference/outbox-source.md
          - dedupe-jdbc-sink: reference/dedupe-jdbc-sink.md
          - es-versioned-sink: reference/es-versioned-sink.md
          - idempotent-http-sink: reference/idempotent-http-sink.md
          - smtp-sink: reference/smtp-sink.md
          - Shared options: reference/shared-options.md
      - Detailed behaviour:
          - reference/ids-and-versions.md
          - reference/outbox-rules.md
          - reference/jdbc-rules.md
          - reference/mysql-rules.md
          - reference/copied-values.md
          - reference/http-rules.md
          - reference/retries.md
      - Operations:
          - reference/cli.md
          - reference/rest-api.md
          - reference/deployment.md
          - reference/tables.md
          - reference/size-limits.md
          - reference/metrics.md
          - reference/sqlstates.md
  - Contribute:
      - contributing/README.md
      - contributing/design.md
      - contributing/invariants.md
      - contributing/stored-formats.md
      - contributing/guarantee-tests.md
      - contributing/simulation.md
      - contributing/benchmarks.md
