# shellcheck shell=bash
# What .ci/run and .ci/nightly share. A script goes on after a failed step, and ends with the outcome and the time of each.
cd "$(dirname "${BASH_SOURCE[0]}")/.." || exit
export CI=true
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

# step NAME COMMAND...: runs a program or a function, which ends at its first error.
step() {
  local name=$1 began=$SECONDS outcome=ok
  shift
  echo "=== $name"
  (set -eo pipefail; "$@")
  # shellcheck disable=SC2181 # in a condition, set -e would have no effect
  [ $? = 0 ] || outcome=FAILED
  printf '%-6s %5d s  %s\n' $outcome $((SECONDS - began)) "$name" >> "$work/steps"
}

# in_background FUNCTION: runs the steps of a function on the cores that the next steps leave idle, until await_background.
in_background() {
  (renice -n 19 -p $BASHPID > /dev/null; "$1") > "$work/background.log" 2>&1 &
}

await_background() {
  wait
  cat "$work/background.log"
}

# finish prints the steps, and fails if one of them did.
finish() {
  echo "=== the time of each step; some overlap"
  cat "$work/steps"
  printf '%12d s  in all\n' $SECONDS
  ! grep -q '^FAILED' "$work/steps"
}

# install_tools installs Chromium and a font for the pages, and jq, if it can. Debian's JDK and Maven are too old for the fixtures.
install_tools() {
  local missing=()
  command -v chromium > /dev/null || missing+=(chromium)
  command -v jq > /dev/null || missing+=(jq)
  # The layout tests measure text, in Chinese too. Debian's fallback, DejaVu Sans, is wider than the page's fonts and has no Chinese.
  fc-list --quiet 'Noto Sans CJK SC' 2> /dev/null || missing+=(fonts-noto-cjk)
  if [ ${#missing[@]} -gt 0 ] && [ "$(id -u)" = 0 ] && command -v apt-get > /dev/null; then
    apt-get update -qq
    apt-get install -qq -y --no-install-recommends "${missing[@]}" > /dev/null
  fi
  npm --prefix report/page ci --silent # axe-core, with which the tests check the pages
}
