# shellcheck shell=bash
# What .ci/run and .ci/nightly share. A script stops at the first step that fails, unless it sets keep_going=true.
# It ends with the outcome and the time of each step.
cd "$(dirname "${BASH_SOURCE[0]}")/.." || exit
export CI=true
keep_going=false
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

# step NAME COMMAND...: runs a program or a function, which ends at its first error.
step() {
  local name=$1 outcome=ok times=$work/times.$BASHPID TIMEFORMAT='%0R %0U %0S' elapsed user system
  shift
  echo "=== $name"
  # The outer subshell keeps the CPU time of steps in the background out of this one's.
  (time (set -eo pipefail; "$@" 2>&1)) 2> "$times"
  # shellcheck disable=SC2181 # in a condition, set -e would have no effect
  [ $? = 0 ] || outcome=FAILED

  read -r elapsed user system < <(tail -n 1 "$times")
  printf '%-6s %5d s %5d CPU s  %s\n' $outcome "$elapsed" $((user + system)) "$name" >> "$work/steps"
  [ $outcome = ok ] || $keep_going || finish
}

# finish prints the steps and ends the script, which fails if one of them did.
finish() {
  echo "=== the time of each step"
  cat "$work/steps"
  printf '%12d s %5d CPU s  in all\n' $SECONDS "$(awk '{ sum += $4 } END { print sum }' "$work/steps")"
  ! grep -q '^FAILED' "$work/steps"
  exit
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
