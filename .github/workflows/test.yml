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
      - uses: actions/setup-java@v6
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - name: Allow the user namespaces that Chromium's sandbox needs
        run: sudo sysctl kernel.apparmor_restrict_unprivileged_userns=0
      - run: scripts/test
      # The tests that need root are skipped, as .ci/allowed-skips.txt permits.
      - if: ${{ !cancelled() }}
        run: scripts/test --remainder
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: test-reports
          path: |
            */*/target/surefire-reports
            target/test
          retention-days: 7
