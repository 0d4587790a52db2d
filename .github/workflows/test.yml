name: test

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

concurrency:
  group: ${{ github.workflow }}-${{ github.ref }}
  cancel-in-progress: ${{ github.event_name == 'pull_request' }}

jobs:
  test:
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
          fetch-depth: 0
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - uses: mamba-org/setup-micromamba@v3
        with:
          init-shell: none
      - name: Run the tests, as root, which networks and loop devices need
        run: sudo env "PATH=$PATH" "JAVA_HOME=$JAVA_HOME" "MAVEN_OPTS=-Dmaven.repo.local=$HOME/.m2/repository" .ci/run
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: test-reports
          path: |
            */*/target/surefire-reports
            target/test
          retention-days: 7
