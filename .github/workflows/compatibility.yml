name: Compatibility

on:
  workflow_dispatch:
  workflow_call:
    inputs:
      seed:
        description: The seed of all random tests, instead of their own.
        type: string
        default: ""

permissions:
  contents: read

jobs:
  parts:
    runs-on: ubuntu-24.04
    outputs:
      names: ${{ steps.list.outputs.names }}
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - id: list
        run: echo "names=$(bin/compatibility --list | jq --raw-input . | jq --slurp --compact-output .)" >>"$GITHUB_OUTPUT"

  test:
    needs: parts
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    strategy:
      fail-fast: false
      matrix:
        part: ${{ fromJSON(needs.parts.outputs.names) }}
    steps:
      - uses: actions/checkout@v7
        with:
          # the test of an upgrade builds the last release from the history
          fetch-depth: 0
          persist-credentials: false
      - uses: ./.github/actions/setup
      - run: bin/compatibility "$PART" ${SEED:+"-Dseed=$SEED"}
        env:
          SEED: ${{ inputs.seed }}
          PART: ${{ matrix.part }}
      - name: Keep the reports and the servers' logs
        if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: reports-${{ matrix.part }}
          path: |
            **/target/*-reports/
            **/target/**/*.log
