# Makes a release on GitHub from a tag, once every tier has passed. Nothing is published to npm's registry.
name: Release

on:
  push:
    tags: ["v[0-9]*"]

permissions: {}

concurrency:
  group: release-${{ github.ref }}

jobs:
  gate:
    name: Gate
    uses: ./.github/workflows/gate.yml
    with:
      release: true
    permissions:
      contents: read

  build:
    name: Build
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    permissions:
      contents: read
    steps:
      - uses: actions/checkout@3d3c42e5aac5ba805825da76410c181273ba90b1 # v7.0.1
        with:
          persist-credentials: false
      # The runner's Node and npm only start the script, which pins those that build.
      - run: npm run release
      - uses: actions/upload-artifact@043fb46d1a93c77aae656e7c1c64a875d1fc6a0a # v7.0.1
        with:
          name: release
          path: release/
          if-no-files-found: error

  # The only job that may sign and write. It runs no code of the repository or its dependencies.
  publish:
    name: Attest and publish
    needs: [gate, build]
    runs-on: ubuntu-24.04
    timeout-minutes: 10
    permissions:
      attestations: write # stores the provenance
      contents: write # creates the release
      id-token: write # gets the certificate that signs the provenance
    steps:
      - uses: actions/download-artifact@3e5f45b2cfb9172054b4087a40e8e0b5a5461e7c # v8.0.1
        with:
          name: release
          path: release
      - uses: actions/attest@1e69f48acb82d1966a394da916b4c1698aa569d6 # v4.2.2
        with:
          subject-path: release/*
      - name: Create the release
        run: >-
          gh release create "$GITHUB_REF_NAME" release/* --verify-tag --prerelease="$IS_PRERELEASE"
          --notes "Before you upgrade, read the [upgrade notes]($GITHUB_SERVER_URL/$GH_REPO/blob/$GITHUB_REF_NAME/docs/upgrade/README.md)."
        env:
          GH_REPO: ${{ github.repository }}
          GH_TOKEN: ${{ github.token }}
          IS_PRERELEASE: ${{ contains(github.ref_name, '-') }}
