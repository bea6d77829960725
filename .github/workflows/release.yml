# Makes a draft release from a tag: docs/develop/releasing.md.
name: Release

on:
  push:
    tags: ["v*"]

permissions:
  contents: read

jobs:
  checks:
    uses: ./.github/workflows/ci.yml

  packages:
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    # The oldest system that the packages are for, because they need its C library or a newer one. No cache: what is released
    # is built from the sources alone.
    container: rust:1.95-bookworm
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - name: Check that tag, version and changelog agree
        run: |
          mkdir -p target/release-files
          packaging/release-notes "$GITHUB_REF_NAME" "$GITHUB_SERVER_URL/$GITHUB_REPOSITORY/blob/$GITHUB_REF_NAME" \
            >target/release-files/notes.md
      - name: Build the packages and the image
        run: |
          packaging/deb --out target/release-files/assets
          packaging/image --out target/release-files/assets
      - name: Write the checksums
        working-directory: target/release-files/assets
        run: sha256sum -- *.deb *.oci.tar >SHA256SUMS
      - name: Install the packages, and start each program
        run: |
          apt-get update -qq
          apt-get install -y -qq --no-install-recommends ./target/release-files/assets/*.deb
          for program in posthouse-relay posthouse posthouse-desktop; do
            test "$("$program" --version)" = "$program ${GITHUB_REF_NAME#v}"
          done
      - uses: actions/upload-artifact@v7
        with:
          name: release
          path: target/release-files
          if-no-files-found: error

  # The only job that may write. It runs no code of the project or of its dependencies.
  draft:
    needs: [checks, packages]
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    permissions:
      contents: write
    steps:
      - uses: actions/download-artifact@v8
        with:
          name: release
      - name: Create the draft
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          gh release create "$GITHUB_REF_NAME" assets/* --repo "$GITHUB_REPOSITORY" --verify-tag --draft \
            --title "Posthouse ${GITHUB_REF_NAME#v}" --notes-file notes.md
