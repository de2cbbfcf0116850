name: Set up
description: A JDK, and micromamba for the programs that come from conda-forge.
inputs:
  java-version:
    description: The JDK that builds. The newest search servers run on a newer one, which the tests find on the runner.
    default: "17"
runs:
  using: composite
  steps:
    - uses: actions/setup-java@v5
      with:
        distribution: temurin
        java-version: ${{ inputs.java-version }}
        cache: maven
    - uses: mamba-org/setup-micromamba@v3
      with:
        init-shell: none
