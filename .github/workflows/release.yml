name: Release

on:
  push:
    tags: ["v*"]

permissions:
  contents: read

jobs:
  verify:
    uses: ./.github/workflows/ci.yml

  scan:
    needs: verify
    uses: ./.github/workflows/scan.yml

  compatibility:
    uses: ./.github/workflows/compatibility.yml

  publish:
    needs: [scan, compatibility]
    runs-on: ubuntu-24.04
    permissions:
      contents: write
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      - uses: ./.github/actions/setup
      - uses: actions/download-artifact@v8
        with:
          name: archives
          path: archives
      - name: Check that the tag names the version of the archives
        run: ls "archives/bundle/target/effectively-once-${GITHUB_REF_NAME#v}.zip"
      - name: Sign the artifacts for Maven Central, and fetch the source of MariaDB's driver
        env:
          MAVEN_GPG_KEY: ${{ secrets.GPG_KEY }}
          MAVEN_GPG_PASSPHRASE: ${{ secrets.GPG_PASSPHRASE }}
        run: |
          ./mvnw --batch-mode --no-transfer-progress -Prelease -DskipTests deploy
          (cd target/central && zip --quiet --recurse-paths ../central.zip . --exclude '*/maven-metadata.xml*')
      - name: Keep them for the upload to Maven Central, which can't be undone and is left to a maintainer
        uses: actions/upload-artifact@v7
        with:
          name: central
          path: target/central.zip
      - name: Attach the archives, their checksums and the driver's source to the tag
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          awk '/^## / { section++; next } section == 1' CHANGELOG.md >target/notes.md
          gh release create "$GITHUB_REF_NAME" --verify-tag --notes-file target/notes.md archives/*/target/* target/third-party/*
