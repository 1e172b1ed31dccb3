name: Debian
description: Adds what .ci/install expects to a container of node:26-bookworm.
runs:
  using: composite
  steps:
    - run: |
        git config --global --add safe.directory "$GITHUB_WORKSPACE"
      shell: bash
    - uses: actions/setup-go@v6
      with:
        go-version-file: scenarios/examples/go/go.mod
        cache: false
    - uses: mamba-org/setup-micromamba@v3
      with:
        init-shell: none
    # The Python of actions/setup-python needs a newer C library than Debian 12 has.
    - run: |
        micromamba create -y -q -p /opt/toolchain -c conda-forge --override-channels gcc=16 openjdk=25 maven python=3.15
        for name in gcc cc; do
          printf '#!/bin/sh\nexec /opt/toolchain/bin/gcc --sysroot=/ "$@"\n' | install /dev/stdin "/usr/local/bin/$name"
        done
        ln -s /opt/toolchain/bin/{java,mvn,python3} /usr/local/bin
      shell: bash
