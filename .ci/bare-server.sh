#!/usr/bin/env bash
# bare-server.sh ARCHIVE: what a user does on a server that has a shell, tar and the C library, and nothing else: no Java,
# no Maven, no home folder, no right to write where the program is. Needs root, for chroot.
set -euo pipefail

if [ "${2-}" != inside ]; then
  root=$(mktemp -d)
  trap 'rm -rf --one-file-system "$root"' EXIT
  unshare --mount "$0" "$1" inside "$root" # its mounts end with it
  exit
fi

archive=$(realpath "$1")
root=$3

libraries() { ldd "$1" | grep -o '/[^ ]*' || true; }

copy() { # copy <file>...: with the libraries that it needs, at the same places
  for file; do
    cp --parents -L "$file" "$root"
    libraries "$file" | xargs -r cp --parents -L -t "$root"
  done
}

server() { # server <command line>: as a user whom /etc/passwd does not know, in the folder /data
  env -i PATH=/usr/sbin:/usr/bin:/sbin:/bin chroot --userspec=10001:10001 "$root" /bin/sh -euc "cd /data; $1"
}

mkdir -p "$root"/{usr/bin,usr/lib,usr/lib64,dev,proc,sys,tmp,data,"opt/a folder"}
ln -s usr/bin usr/lib usr/lib64 "$root"
chmod 755 "$root" # mktemp made it for root alone
chmod 1777 "$root/tmp"
chown 10001:10001 "$root/data"
for tool in sh dirname readlink tar gzip; do
  copy "$(command -v "$tool")"
done
mount --rbind /dev "$root/dev"
mount --rbind /sys "$root/sys"
mount -t proc proc "$root/proc"

env -i PATH=/usr/sbin:/usr/bin:/sbin:/bin chroot "$root" /bin/sh -c 'tar -xz -C "/opt/a folder"' <"$archive"
# These belong to every Linux with glibc, but nothing above may have needed them.
for library in "$root/opt/a folder"/ackmark-*/runtime/lib/server/libjvm.so; do
  libraries "$library" | xargs -r cp --parents -L -t "$root"
done

started=$(date +%s)
server '"/opt/a folder"/ackmark-*/ackmark --version'
server '"/opt/a folder"/ackmark-*/ackmark run smoke --variant group,group-direct,mmap --allow-busy --out smoke'
echo "measured after $(($(date +%s) - started)) s"
server '"/opt/a folder"/ackmark-*/ackmark report smoke --out report.html'
server '"/opt/a folder"/ackmark-*/ackmark crash --class kill --states 30 --variant group,mmap --out crash'
test -s "$root/data/report.html"
