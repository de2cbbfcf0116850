name: CI

on:
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: "0 3 * * *"
  workflow_call:

permissions:
  contents: read

jobs:
  verify:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v4
        with:
          persist-credentials: false
      - uses: actions/setup-java@v4
        with:
          distribution: temurin
          # The newest search servers run on a newer JDK, which the tests find on the runner.
          java-version: 17
          cache: maven
      - uses: mamba-org/setup-micromamba@v2
        with:
          init-shell: none
      - run: bash .ci/run
      - name: Keep the archives that were tested
        uses: actions/upload-artifact@v4
        with:
          name: archives
          if-no-files-found: error
          path: |
            bundle/target/effectively-once-*
            */target/effectivelyonce-*
      - name: Test all versions, each night and before a release
        if: github.event_name == 'schedule' || github.ref_type == 'tag'
        run: bin/compatibility
      - name: Keep the reports and the servers' logs
        if: failure()
        uses: actions/upload-artifact@v4
        with:
          name: reports
          path: |
            **/target/*-reports/
            **/target/**/*.log
