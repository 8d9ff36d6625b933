# Runs the checks on a pull request and before a deployment (docs/contributing/contributing.md).
name: Check

on:
  pull_request:
  workflow_call:

permissions:
  contents: read

concurrency:
  group: check-${{ github.ref }}
  cancel-in-progress: true

jobs:
  check:
    name: ${{ matrix.name }}
    strategy:
      fail-fast: false
      matrix:
        include:
          - name: Unit tests and lint
            node: 26
            run: node scripts/check.ts test lint lint:unused
          - name: Heavy tests
            node: 26
            run: node scripts/check.ts test:heavy
          - name: Browser tests 1/2
            node: 26
            run: npm run test:build && npm run test:browser -- --shard 1/2
          - name: Browser tests 2/2
            node: 26
            run: npm run test:build && npm run test:browser -- --shard 2/2
          - name: Package
            node: 26
            run: node scripts/check.ts test:build test:package
          - name: Newest Node
            node: latest
            run: node scripts/check.ts test test:build test:package
    runs-on: ubuntu-latest
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
      - uses: actions/setup-node@v7
        with:
          node-version: ${{ matrix.node }}
          cache: npm
      # The page ships its text fonts. Symbols such as ✓ come from these.
      - run: sudo apt-get update -qq && sudo apt-get install -y --no-install-recommends fonts-dejavu-core fonts-noto-color-emoji
      - run: npm ci
      - run: ${{ matrix.run }}
        env:
          TEST_LEVEL: ci
          # Ubuntu's AppArmor lets Chrome start its sandbox, but not the runner's Chromium:
          # https://github.com/actions/runner-images/issues/12096
          CHROMIUM_PATH: /usr/bin/google-chrome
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
