#!/usr/bin/env bash
# Gets the servers of another Debian release into a folder, without installing them, and prints what
# to put before PATH: `PATH=$(tests/clusters/newer-servers.sh DIR sid):$PATH npm run clusters -- tests/clusters/etcd`.
set -euo pipefail
folder=${1:?a folder}
release=${2:-trixie}
mirror=http://deb.debian.org/debian
mkdir -p "$folder"
cd "$folder"
packages="$release.packages"
[ -s "$packages" ] ||
  curl -sSf "$mirror/dists/$release/main/binary-$(dpkg --print-architecture)/Packages.xz" | xz -d >"$packages"
for package in etcd-server etcd-client nats-server; do
  read -r path sum < <(awk -v RS= -v name="$package" '
    $0 ~ "^Package: " name "\n" {
      match($0, /\nFilename: [^\n]*/); path = substr($0, RSTART + 11, RLENGTH - 11)
      match($0, /\nSHA256: [^\n]*/); print path, substr($0, RSTART + 9, RLENGTH - 9)
    }' "$packages")
  file=$(basename "$path")
  [ -s "$file" ] || curl -sSf -o "$file" "$mirror/$path"
  echo "$sum  $file" | sha256sum --check --quiet >&2
  dpkg -x "$file" .
done
echo "$PWD/usr/bin:$PWD/usr/sbin"
