name: Test

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 50
    strategy:
      fail-fast: false
      matrix:
        java: [17, 25]
    steps:
      - uses: actions/checkout@v5
        with:
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: ${{ matrix.java }}
          cache: maven
      - if: matrix.java == 17
        run: mvn -B -ntp -T3 -Plint verify
      # Lint treats warnings as errors, and each JDK has its own warnings.
      - if: matrix.java != 17
        run: mvn -B -ntp -T3 verify
