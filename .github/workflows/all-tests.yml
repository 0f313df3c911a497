name: All tests

on:
  schedule:
    - cron: "17 3 * * 1"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  all-tests:
    runs-on: ubuntu-24.04
    container:
      image: python:3.15-bookworm
      # The Corosync tests create network namespaces.
      options: --privileged
    timeout-minutes: 240
    steps:
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0 # the benchmarks check out the last release
      - run: git config --global --add safe.directory "$GITHUB_WORKSPACE"
      - run: .ci/run
      - run: .venv/bin/python -m pytest tests/benchmarks --tiny --benchmark-disable
      - run: .venv/bin/python -m pytest --numprocesses=logical -o faulthandler_timeout=3600 tests/test_price_laws.py
        env:
          RACKWRIGHT_FULL_WALK: "1"
      - run: .venv/bin/python -m pytest --numprocesses=logical --dist=loadfile -m thinned
        env:
          RACKWRIGHT_FULL_WALK: "1"
          QT_QPA_PLATFORM: offscreen
