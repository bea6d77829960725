# Publishes the web app on GitHub Pages: docs/operator/web-app.md. It runs only on request, because each installed web app then
# updates its vault, and cannot go back.
name: Publish the web app

on:
  workflow_dispatch:
    inputs:
      version:
        description: The tag or commit to publish. If it is empty, the newest commit of the branch is published.
        type: string

permissions:
  contents: read

concurrency:
  group: pages

jobs:
  build:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    # As for a release, and without a cache, so that the files have the release's hashes.
    container: rust:1.100-bookworm
    steps:
      - uses: actions/checkout@v6
        with:
          ref: ${{ inputs.version }}
          persist-credentials: false
      - name: Build the web app
        run: |
          git config --global --add safe.directory "$GITHUB_WORKSPACE"
          packaging/web --out target/packages
          mkdir target/pages
          tar --extract --file target/packages/*-web.tar.gz --directory target/pages --strip-components 1
      - uses: actions/upload-pages-artifact@v5
        with:
          path: target/pages

  # The only job that may write. It runs no code of the project or of its dependencies.
  deploy:
    needs: build
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    permissions:
      pages: write
      id-token: write
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    steps:
      - id: deployment
        uses: actions/deploy-pages@v5
