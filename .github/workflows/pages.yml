# Publishes the course as a static site once CI has passed on main.
# In the repository's settings, the source of Pages must be "GitHub Actions".
name: pages
on:
  workflow_run: {workflows: [ci], types: [completed], branches: [main]}
  workflow_dispatch:
permissions: {contents: read}
jobs:
  build:
    # Only pushes count: a pull request can also come from a branch named main.
    if: github.event_name == 'workflow_dispatch' || (github.event.workflow_run.event == 'push' && github.event.workflow_run.conclusion == 'success')
    runs-on: ubuntu-latest
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v7
        with:
          ref: ${{ github.event.workflow_run.head_sha || github.sha }}
      - uses: actions/setup-go@v7
        with: {go-version: 1.27.x, check-latest: true}
      - run: go run ./cmd/mqsim play --static dist/mqsim-page
      - uses: actions/upload-pages-artifact@v5
        with: {path: dist/mqsim-page}
  deploy:
    needs: build
    runs-on: ubuntu-latest
    timeout-minutes: 15
    concurrency: pages
    permissions: {pages: write, id-token: write}
    environment:
      name: github-pages
      url: ${{ steps.deployment.outputs.page_url }}
    steps:
      - id: deployment
        uses: actions/deploy-pages@v5
