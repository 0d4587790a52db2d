name: campaigns

on:
  schedule:
    - cron: "17 1 * * *"
  workflow_dispatch:

permissions:
  contents: read

jobs:
  list:
    runs-on: ubuntu-24.04
    outputs:
      campaigns: ${{ steps.list.outputs.campaigns }}
    steps:
      - uses: actions/checkout@v7
        with:
          persist-credentials: false
      # Those that are left out need version 1 of cgroups, or Debian, which GitHub's machines do not have.
      - id: list
        run: |
          all=$(scripts/test --campaigns)
          names=$(grep -vxE 'rehearsal|kubernetes|linux' <<< "$all")
          echo "campaigns=$(jq --compact-output --null-input --raw-input '[inputs]' <<< "$names")" >> "$GITHUB_OUTPUT"

  campaign:
    needs: list
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    strategy:
      fail-fast: false
      max-parallel: 8
      matrix:
        campaign: ${{ fromJSON(needs.list.outputs.campaigns) }}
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
      - env:
          CAMPAIGN: ${{ matrix.campaign }}
        run: >-
          sudo env "PATH=$PATH" "JAVA_HOME=$JAVA_HOME" "MAVEN_OPTS=-Dmaven.repo.local=$HOME/.m2/repository"
          .ci/run --campaign "$CAMPAIGN" --only
      - if: failure()
        uses: actions/upload-artifact@v7
        with:
          name: reports-${{ matrix.campaign }}
          path: |
            */*/target/surefire-reports
            target/test
          retention-days: 7
