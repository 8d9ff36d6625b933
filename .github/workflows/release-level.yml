# Runs the checks at the release level once a week (docs/contributing/contributing.md).
name: Release level

on:
  schedule:
    - cron: "17 3 * * 1"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  check:
    name: ${{ matrix.name }}
    strategy:
      fail-fast: false
      matrix:
        include:
          - name: Unit tests and lint
            run: node scripts/check.ts test lint lint:unused
          - name: Heavy tests
            run: node scripts/check.ts test:heavy
          - name: Browser tests 1/3
            run: npm run test:build && npm run test:browser -- --shard 1/3
          - name: Browser tests 2/3
            run: npm run test:build && npm run test:browser -- --shard 2/3
          - name: Browser tests 3/3
            run: npm run test:build && npm run test:browser -- --shard 3/3
          - name: Package
            run: node scripts/check.ts test:build test:package
    runs-on: ubuntu-latest
    # As root on Debian, the checks install the browsers and JavaScript engines themselves.
    container:
      image: node:26-bookworm
      options: --ipc=host # Chromium needs more shared memory than a container gets
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
        with:
          fetch-depth: 0 # the compatibility tests build released commits
      - run: git config --system --add safe.directory '*'
      - run: npm ci
      - name: Choose this run's seed
        # The samples count upwards from their seed, so those of two weeks are far apart.
        run: echo "SEED=$((GITHUB_RUN_NUMBER * 100000))" | tee -a "$GITHUB_ENV"
      - run: ${{ matrix.run }}
        env:
          TEST_LEVEL: release
          HOME: /root # Firefox does not start in a home folder that another user owns
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: screenshots-${{ strategy.job-index }}
          path: |
            .cache/browser-tests/*/*.png
            .cache/browser-tests/*/error-context.md
          include-hidden-files: true
          if-no-files-found: ignore
          retention-days: 14
