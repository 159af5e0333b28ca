#!/bin/sh
# The wheel under pyright, and its tests on each Python that it promises, or on those named: sh tests/thorough.sh 3.9.23. Runs in target/python,
# with the variables that the tests have. It takes npm, and micromamba for a Python that neither the PATH nor pyenv has.
set -eu
[ $# -gt 0 ] || set -- 3.9.23 3.10.22 3.11.17 3.12.15 3.13.16 3.14.8
: "${AGWP_SERVER:?}" "${AGWP_SERVER_JAR:?}"
scratch=$(mktemp -d)
trap 'rm -rf "$scratch"' EXIT

pyright() {
  PATH="$PWD/.venv/bin:$PATH" npm exec --yes --package=pyright@1.1.414 -- pyright "$@"
}

# Prints the path of one with the same two first numbers.
python_of() {
  conda=${XDG_CACHE_HOME:-$HOME/.cache}/agwp/python-$1
  for python in "python${1%.*}" "$(pyenv prefix "${1%.*}" 2> /dev/null)/bin/python${1%.*}" "$conda/bin/python"; do
    "$python" -c 'import sys; print(sys.executable)' 2> /dev/null && return
  done
  micromamba create --quiet --yes --prefix "$conda" --override-channels --channel conda-forge "python=$1" >&2 && echo "$conda/bin/python"
}

# The package and programs of users are checked strictly, and all that the package offers has a type that pyright knows.
pyright --project pyproject.toml
pyright --project tests/pyrightconfig.json
# --verifytypes cannot exclude a directory, and Django is not installed here.
mkdir "$scratch/types"
cp -R .venv/lib/*/site-packages/agwp "$scratch/types"
rm -r "$scratch/types/agwp/django"
(export PYTHONPATH="$scratch/types" && pyright --verifytypes agwp --ignoreexternal)

sed -n 's/^\([a-z].*==.*\) \\$/\1/p' requirements-lock.txt > "$scratch/versions.txt"
install=$(grep '^pip install .*whl$' README.md)
for version; do
  python=$(python_of "$version")
  "$python" -m venv --clear "$scratch/venv"
  (cd ../dist && PATH="$scratch/venv/bin:$PATH" PIP_CONSTRAINT="$scratch/versions.txt" PIP_QUIET=1 sh -c "$install")
  "$scratch/venv/bin/pip" install --quiet --constraint "$scratch/versions.txt" cryptography opentelemetry-api fastapi uvicorn
  "$python" --version
  (cd tests && ls test_*.py) | xargs -P 4 -I FILE "$scratch/venv/bin/python" -I -W error -m unittest discover -s tests -t tests -p FILE
done
