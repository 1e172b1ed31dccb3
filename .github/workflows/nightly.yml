name: Nightly
on:
  schedule:
    - cron: '17 2 * * *'
  workflow_dispatch:
permissions:
  contents: read
concurrency: nightly
jobs:
  nightly:
    runs-on: ubuntu-24.04
    timeout-minutes: 360
    container:
      image: node:26-bookworm
      # The tests create network namespaces, and --binary switches off address space randomisation.
      options: --privileged --init
    steps:
      - uses: actions/checkout@v5
      - uses: ./.github/actions/debian
      - run: bash .ci/install
      - uses: actions/cache/restore@v5
        with:
          path: faultline-nightly
          key: nightly-${{ github.run_id }}-${{ github.run_attempt }}
          restore-keys: nightly-
      # It ends before the job does, so that its state is saved and the next night resumes it.
      - run: npm run nightly
        timeout-minutes: 330
      - if: always()
        uses: actions/cache/save@v5
        with:
          path: faultline-nightly
          key: nightly-${{ github.run_id }}-${{ github.run_attempt }}
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: faultline-nightly
          path: faultline-nightly
