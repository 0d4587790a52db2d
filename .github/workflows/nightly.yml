name: nightly

on:
  schedule:
    - cron: "17 1 * * *"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 360
    strategy:
      fail-fast: false
      matrix:
        # The campaign release needs Debian and version 1 of cgroups, which GitHub's machines do not have.
        selection: [all, campaign simulations, campaign processes, campaign clients]
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
          # Some campaigns build earlier releases.
          fetch-depth: 0
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - uses: mamba-org/setup-micromamba@v3
        with:
          init-shell: none
      - env:
          SELECTION: ${{ matrix.selection }}
        run: >-
          sudo env "PATH=$PATH" "JAVA_HOME=$JAVA_HOME" "MAVEN_OPTS=-Dmaven.repo.local=$HOME/.m2/repository"
          .ci/run --$SELECTION
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: reports of ${{ matrix.selection }}
          path: |
            */*/target/surefire-reports
            target/test
          retention-days: 7
