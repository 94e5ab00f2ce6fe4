# Runs the tests on the runner's kernel datapath: all of them daily and for a tag. A tag vVERSION also publishes a release: docs/contribute/releasing.md.
name: ci

on:
  push:
    branches: [main]
    tags: ['v*']
  pull_request:
  schedule:
    - cron: '17 2 * * *'
  workflow_dispatch:

permissions:
  contents: read

jobs:
  unit:
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    strategy:
      matrix:
        node: [20, 22, 24, 26]
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-node@v5
        with:
          node-version: ${{ matrix.node }}
      - run: npm ci && npm test

  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 360
    env:
      TARGET: ${{ (github.ref_type == 'tag' || github.event_name == 'schedule' || github.event_name == 'workflow_dispatch') && 'test-all' || 'test' }}
      # Only the daily run draws new seeds, so that chance never decides about a release.
      NEW_SEEDS: ${{ github.event_name == 'schedule' && '1' || '' }}
    steps:
      - uses: actions/checkout@v5
        with:
          # The upgrade tests build earlier releases.
          fetch-depth: 0
          persist-credentials: false
      - uses: actions/setup-go@v6
        with:
          go-version: '1.26'
          cache: false
      - name: Keep the compiled servers
        uses: actions/cache@v4
        with:
          path: |
            ~/.cache/subnetes/kubernetes
            ~/.cache/subnetes/coredns
            ~/.cache/subnetes/helm
            ~/.cache/subnetes/ovn-compiled
          key: servers-${{ env.TARGET }}-${{ hashFiles('tools/*/go.sum', 'tools/*/main.go', 'tools/ovn-source/*', 'tools/lock/inputs.lock') }}
      - name: Prepare the kernel
        run: |
          if ! sudo modprobe --all openvswitch vport-geneve vport-vxlan sctp; then
            sudo apt-get update
            sudo apt-get install -y "linux-modules-extra-$(uname -r)"
            sudo modprobe --all openvswitch vport-geneve vport-vxlan sctp
          fi
          sudo sysctl fs.inotify.max_user_instances=1024
      # The tests take their oldest OVN from the packages of Debian 12. /tmp and the cache are volumes, because overlays do not nest.
      - name: Test
        run: |
          mkdir -p ~/.cache/subnetes
          docker run --rm --init --privileged --cgroupns=host --shm-size 1g --env DATAPATH=kernel --env TARGET --env NEW_SEEDS="${NEW_SEEDS:-}" \
            --volume /tmp --volume /lib/modules:/lib/modules:ro --volume ~/.cache/subnetes:/root/.cache/subnetes \
            --volume "$(go env GOROOT):/usr/local/go:ro" --volume "$PWD:/src" --workdir /src node:24-bookworm \
            sh -c 'git config --global safe.directory /src && PATH=/usr/local/go/bin:$PATH CI=1 make "$TARGET"'

  # Shows a change of Kubernetes or Node.js before users meet it.
  newest:
    if: github.event_name == 'schedule' || github.event_name == 'workflow_dispatch'
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    strategy:
      fail-fast: false
      matrix:
        # The files in which Kubernetes names its newest release, and its newest pre-release.
        channel: [stable, latest]
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-go@v6
        with:
          go-version: stable
          cache: false
      - name: Download Kubernetes
        env:
          CHANNEL: ${{ matrix.channel }}
        run: |
          releases=https://dl.k8s.io/release
          version=$(curl -fsSL "$releases/$CHANNEL.txt")
          mkdir "$RUNNER_TEMP/kubernetes" && cd "$RUNNER_TEMP/kubernetes"
          for name in kube-apiserver kube-controller-manager kube-scheduler kubelet kubectl; do
            curl -fsSL -O "$releases/$version/bin/linux/amd64/$name"
            echo "$(curl -fsSL "$releases/$version/bin/linux/amd64/$name.sha256")  $name" | sha256sum --check
            chmod +x "$name"
          done
          ./kube-apiserver --version
      - name: Test
        run: |
          docker run --rm --init --privileged --cgroupns=host --shm-size 1g --env DATAPATH=userspace \
            --volume /tmp --volume /root/.cache/subnetes --volume "$RUNNER_TEMP/kubernetes:/kubernetes:ro" --env KUBEBUILDER_ASSETS=/kubernetes \
            --volume "$(go env GOROOT):/usr/local/go:ro" --volume "$PWD:/src" --workdir /src node:current-bookworm \
            sh -c 'git config --global safe.directory /src && PATH=/usr/local/go/bin:$PATH CI=1 make test-unit'

  build:
    if: github.ref_type == 'tag' || github.event_name == 'workflow_dispatch'
    runs-on: ubuntu-24.04
    container: node:24-bookworm
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-go@v6
        with:
          go-version: '1.26'
          cache: false
      - name: Build the release
        shell: bash
        env:
          DEBIAN_UNSTABLE: ${{ vars.DEBIAN_UNSTABLE }}
        run: |
          git config --global safe.directory "$PWD"
          REGISTRY="ghcr.io/${GITHUB_REPOSITORY_OWNER,,}" REPOSITORY="$GITHUB_SERVER_URL/$GITHUB_REPOSITORY" make release
      - if: github.ref_type == 'tag'
        uses: actions/upload-artifact@v4
        with:
          name: release
          path: dist/release

  publish:
    if: github.ref_type == 'tag'
    needs: [unit, test, build]
    runs-on: ubuntu-24.04
    timeout-minutes: 30
    permissions:
      contents: write
      packages: write
      # cosign signs with the identity of this workflow.
      id-token: write
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: sigstore/cosign-installer@v4.0.0
      - uses: actions/download-artifact@v4
        with:
          name: release
          path: dist/release
      - name: Check that the tag is the version
        run: |
          test -f "dist/release/subnetes-${GITHUB_REF_NAME#v}.tgz" || { echo "package.json has another version than $GITHUB_REF_NAME"; exit 1; }
      - name: Sign and publish images, chart and files
        env:
          GH_TOKEN: ${{ github.token }}
        run: |
          registry=ghcr.io/${GITHUB_REPOSITORY_OWNER,,}
          for login in 'skopeo login' 'helm registry login' 'cosign login'; do
            $login "${registry%%/*}" --username "$GITHUB_ACTOR" --password-stdin <<<"$GH_TOKEN"
          done
          sh tools/release/push.sh dist/release "$registry" >dist/pushed
          sh tools/release/sign.sh dist/release <dist/pushed
          cd dist/release
          gh release create "$GITHUB_REF_NAME" --repo "$GITHUB_REPOSITORY" --verify-tag --notes-file notes.md ./*
