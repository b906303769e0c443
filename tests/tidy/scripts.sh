#!/usr/bin/env bash
# Lints the scripts that are newer than version 0.1, wherever they have moved since: shellcheck, flake8, and mypy outside the tests.
set -euo pipefail
cd "$(dirname "$0")/../.."
cmake/install-deps.sh --only shellcheck flake8 mypy

added=$(git diff --name-only --find-renames=30% --diff-filter=A 1f13ede --)
check() {  # PATTERN COMMAND…
  { grep -P "$1" <<<"$added" || true; } | xargs --no-run-if-empty "${@:2}"
}
check '\.sh$' shellcheck
check '\.py$' flake8
check '^(?!tests/).*\.py$' mypy --strict
