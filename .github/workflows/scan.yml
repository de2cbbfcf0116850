name: Scan

# Looks for known vulnerabilities in the jars of the archives that CI has kept in the same run.
on:
  workflow_call:

permissions:
  contents: read

jobs:
  scan:
    runs-on: ubuntu-24.04
    steps:
      - uses: actions/download-artifact@v8
        with:
          name: archives
      - run: for archive in ./*/target/effectivelyonce-*.zip; do unzip -q "$archive" -d unpacked; done
      - uses: anchore/scan-action@v7
        with:
          path: unpacked
          severity-cutoff: high
          output-format: table
