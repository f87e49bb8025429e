# CONTRIBUTING.md has the steps of a release. Only the last job changes anything outside this run.
name: release

on:
  push:
    tags: ["v*"]

permissions:
  contents: read

# Not the group of test.yml: a called workflow would wait for its caller.
concurrency:
  group: publish-${{ github.ref }}

defaults:
  run:
    shell: bash

env:
  IMAGES: gateway job worker console cli
  IMAGE_PREFIX: ${{ vars.IMAGE_PREFIX || 'hookline' }}

jobs:
  version:
    runs-on: ubuntu-24.04
    timeout-minutes: 5
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - name: Check the version against the tag
        run: dev/releases/notes "$GITHUB_REF_NAME"

  test:
    needs: version
    uses: ./.github/workflows/test.yml

  build:
    needs: version
    runs-on: ubuntu-24.04
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
      - uses: actions/setup-node@v6
        with:
          node-version: 26
      - name: Build the archive
        run: |
          ./hookline dist
          mkdir -p target/release
          cp "target/hookline-${GITHUB_REF_NAME#v}".{tar.gz,tar.gz.sha256,cdx.json} target/release
      - name: Run the demo from the archive
        run: |
          tar -xzf "target/release/hookline-${GITHUB_REF_NAME#v}.tar.gz" -C "$RUNNER_TEMP"
          "$RUNNER_TEMP/hookline-${GITHUB_REF_NAME#v}/bin/hookline" demo --exit
      - name: Build the images
        run: |
          names=()
          for image in $IMAGES; do
            name=$IMAGE_PREFIX/$image:${GITHUB_REF_NAME#v}
            docker build --file deploy/docker/Dockerfile --target "$image" --tag "$name" \
              --label "org.opencontainers.image.source=$GITHUB_SERVER_URL/$GITHUB_REPOSITORY" \
              --label "org.opencontainers.image.revision=$GITHUB_SHA" .
            names+=("$name")
          done
          docker save "${names[@]}" | gzip >"target/release/hookline-${GITHUB_REF_NAME#v}-images.tar.gz"
      - name: Package the chart
        run: |
          if [ "$IMAGE_PREFIX" != hookline ]; then
            sed -i "s|^  repository: \"\"$|  repository: \"$IMAGE_PREFIX\"|" deploy/helm/hookline/values.yaml
            grep -F "$IMAGE_PREFIX" deploy/helm/hookline/values.yaml
          fi
          helm lint deploy/helm/hookline --values deploy/helm/example-values.yaml
          helm package deploy/helm/hookline --destination target/release
      - name: Run the SQL connector on each supported Flink
        run: ./hookline test ShadedJarIT -Dflink.versions=1.20.3,2.2.1,2.3.0
      - name: Build the SQL connector, the sink, and the example against the sink
        run: dev/releases/sink
      - name: Write the checksums
        working-directory: target/release
        run: sha256sum -- hookline-* sink-* >SHA256SUMS
      - uses: actions/upload-artifact@v7
        with:
          name: release
          path: target/release
          if-no-files-found: error
          compression-level: 0
          overwrite: true

  publish:
    needs: [test, build]
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    permissions:
      contents: write
    steps:
      - uses: actions/checkout@v6
        with:
          persist-credentials: false
      - uses: actions/download-artifact@v7
        with:
          name: release
          path: target/release
      - name: Push the images and publish the release
        run: dev/releases/publish
        env:
          GH_TOKEN: ${{ github.token }}
          REGISTRY_USERNAME: ${{ secrets.REGISTRY_USERNAME }}
          REGISTRY_PASSWORD: ${{ secrets.REGISTRY_PASSWORD }}
