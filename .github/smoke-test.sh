#!/usr/bin/env bash
# Unpacks the programs of a release outside the checkout, and checks that they work there.
# The argument is the folder that `cargo xtask release` wrote on this system.
set -euo pipefail

release=$(cd "${1:?give the folder of the release}" && pwd)
folder=$(mktemp -d)
server=

clean_up() {
  if [[ $server ]]; then
    kill "$server" || true
    wait "$server" || true
  fi
  cd "$release"
  # Windows may still hold a lock on the program that has just ended.
  rm -rf "$folder" || true
}
trap clean_up EXIT

cd "$folder"
case $OSTYPE in
  msys* | cygwin*) unzip -q "$release"/quorarium-*-windows-*.zip ;;
  *) tar -xzf "$release"/quorarium-*.tar.gz ;;
esac
cd quorarium-*

# docs/cli.md names this version. A new call into the C library, or a newer container, can raise it.
if [[ $OSTYPE == linux* ]]; then
  glibc=$(objdump -T quorarium mdbook-quorarium | grep -o 'GLIBC_[0-9.]*' | sort -V | tail -n 1)
  if [[ $glibc != GLIBC_2.35 ]]; then
    echo "The programs need $glibc. Correct docs/cli.md and this script, or build on an older system." >&2
    exit 1
  fi
fi

# The runner has Visual Studio's libraries, so a program that needs one would start here, but not on a clean Windows.
if [[ $OSTYPE == msys* || $OSTYPE == cygwin* ]] && grep -ail 'vcruntime[0-9_]*\.dll' ./*.exe; then
  echo "These programs need the Visual C++ runtime. Check crt-static in .cargo/config.toml." >&2
  exit 1
fi

./quorarium --version
./quorarium run raft/figure-8
./quorarium render raft/figure-8 --format png > figure.png
test -s figure.png
./mdbook-quorarium supports html

# Without Cargo on the PATH, a program that lacks the web app cannot build it from the checkout.
touch server.log
PATH=$folder ./quorarium serve --port 0 > server.log 2>&1 &
server=$!
for _ in {1..60}; do
  address=$(grep -Eo -m1 'http://(127\.0\.0\.1|localhost):[0-9]+' server.log) && break
  sleep 1
done
cat server.log

download() {
  curl --fail --silent --show-error --noproxy '*' --output "$2" "${address:?the server did not start}/$1"
}
download '' index.html
download lessons/raft-roles.lesson lesson

files=$(grep -Eo '[A-Za-z0-9_/-]+-[0-9a-f]{16}\.(js|css|wasm)' index.html | sort -u)
grep -q '\.wasm$' <<< "$files"
for file in $files; do
  download "${file#/}" file
  test -s file
done
echo 'The release passed the smoke test.'
