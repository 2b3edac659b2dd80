name: Test

on:
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: '17 3 * * 0'

permissions:
  contents: read

jobs:
  ci:
    runs-on: ubuntu-24.04
    timeout-minutes: 360
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
          # The script compares with the last release, and a test compiles it.
          fetch-depth: 0
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          # The last one is the default.
          java-version: |
            25
            17
          cache: maven
      - uses: mamba-org/setup-micromamba@v2
      - run: JAVA_HOME_25="$JAVA_HOME_25_X64" .ci/run ${{ github.event_name == 'schedule' && '--all' || '' }}

  # Without lint, which treats warnings as errors: each JDK has its own warnings.
  newest-jdk:
    if: github.event_name != 'schedule'
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - run: mvn -B -ntp -T3 verify -Dsamples.skip=false
      - run: mvn -B -ntp -T2 -Pslow package -Dtest.groups='slow & !runtime & !guards & !database'
