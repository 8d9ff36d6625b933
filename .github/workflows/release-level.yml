# Runs the checks at the release level once a week (docs/contributing/contributing.md).
name: Release level

on:
  schedule:
    - cron: '17 3 * * 1'
  workflow_dispatch:

permissions:
  contents: read

jobs:
  check:
    runs-on: ubuntu-latest
    # As root on Debian, the checks install the browsers and JavaScript engines themselves.
    container:
      image: node:22-bookworm
      options: --ipc=host # Chromium needs more shared memory than a container gets
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0 # the compatibility tests build released commits
      - run: git config --system --add safe.directory '*'
      - run: .ci/run
        env:
          TEST_LEVEL: release
          HOME: /root # Firefox does not start in a home folder that another user owns
