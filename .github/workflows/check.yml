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
    runs-on: ubuntu-latest
    timeout-minutes: 40
    steps:
      - uses: actions/checkout@v5
      - uses: actions/setup-node@v5
        with:
          node-version: 22
          cache: npm
      # The page ships its text fonts. Symbols such as ✓ come from these.
      - run: sudo apt-get update -qq && sudo apt-get install -y --no-install-recommends fonts-dejavu-core fonts-noto-color-emoji
      - run: npm ci
      - run: npm run test:all
        env:
          # Ubuntu's AppArmor lets Chrome start its sandbox, but not the runner's Chromium:
          # https://github.com/actions/runner-images/issues/12096
          CHROMIUM_PATH: /usr/bin/google-chrome
