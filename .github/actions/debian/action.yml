name: Debian
description: Adds what .ci/install expects to a container of node:26-bookworm.
runs:
  using: composite
  steps:
    - run: |
        git config --global --add safe.directory "$GITHUB_WORKSPACE"
        apt-get update -q
        apt-get install -y -q python3-venv maven default-jdk-headless
        npm install --global npm@11
      shell: bash
    - uses: actions/setup-go@v6
      with:
        go-version-file: scenarios/examples/go/go.mod
        cache: false
    - uses: mamba-org/setup-micromamba@v3
      with:
        init-shell: none
