# shellcheck shell=sh
# What Ackmark does on another host. RemoteShell sends this text to sh on standard input, followed by one call of
# examine, install_build or serve. A call says "ready" first; only then does the rest of the input follow.

builds=${XDG_CACHE_HOME:-$HOME/.cache}/ackmark/builds
kept_builds=3
stalled_seconds=30
in_use= # never the login's, because it is deleted

say() { printf '\n@ackmark %s\n' "$*"; } # on a line of its own, whatever a start-up file has printed

fail() { # fail <problem> <detail>
  say problem "$1"
  say detail "$(printf '%s\n' "${2-}" | head -n 1)"
  say end
  exit 1
}

remove_at_exit() { # remove_at_exit <path>...: at most two
  first=$1 second=${2:-$1}
  trap 'rm -rf -- "$first" "$second"' EXIT
  trap 'exit 1' HUP INT TERM PIPE
}

summer=$(command -v cksum || command -v md5sum) # busybox may lack the first

checksums() { (cd "$1" && find ackmark jvm.options app runtime -type f -exec "$summer" {} + | LC_ALL=C sort); }

is_installed() { [ -f "$1/checksums" ] && [ "$(checksums "$1")" = "$(cat "$1/checksums")" ]; }

require_java() { # Java names a library that it can't load in its second line
  said=$("$1/runtime/bin/java" -version 2>&1 </dev/null) || fail java "$(echo "$said" | sed -e '$!N' -e 's/\n/ /')"
}

is_in_use() {
  for mark in "$1"/in-use.*; do
    kill -0 "${mark##*.}" 2>/dev/null && return 0
  done
  return 1
}

remove_old_builds() { # remove_old_builds <how many stay>: those that were used last
  # shellcheck disable=SC2010 # only names that install_build gives
  ls -t "$builds" | grep -x '[0-9a-f]\{16\}' | tail -n "+$(($1 + 1))" | while read -r old; do
    is_in_use "$builds/$old" || rm -rf -- "${builds:?}/$old"
  done
  find "$builds"/copy.* -prune -mtime +0 -exec rm -rf -- {} + 2>/dev/null # the host went down during these
}

examine() { # examine <directory> <build> <output of uname -sm> <glibc or musl>
  say ready
  say builds "$builds"
  say connection "${SSH_CONNECTION-}"
  [ "$(uname -sm)" = "$3" ] || fail platform "$(uname -sm)"
  case $(ldd --version 2>&1) in
    *musl*) [ "$4" = musl ] || fail libc musl ;;
    *GLIBC* | *"GNU libc"*) [ "$4" = glibc ] || fail libc glibc ;;
  esac
  [ -n "$summer" ] || fail cksum
  [ -e "$1" ] || fail missing
  [ -d "$1" ] || fail file
  for other in "$1"/ackmark-run-*; do
    [ ! -d "$other" ] || say other "$other"
  done
  said=$(mkdir -- "$1/.ackmark-trial.$$" 2>&1) || fail unwritable "${said##*: }"
  rmdir -- "$1/.ackmark-trial.$$"
  if is_installed "$builds/$2"; then
    touch "$builds/$2"
    require_java "$builds/$2"
    say installed yes
  else
    require_room
  fi
  say end
}

require_room() {
  command -v tar >/dev/null || fail tar
  said=$(umask 077 && mkdir -p -- "$builds" 2>&1) || fail cache "${said##*: }"
  remove_old_builds $((kept_builds - 1))
  trial=$builds/copy.$$
  remove_at_exit "$trial"
  said=$({ echo '#!/bin/sh' | cat >"$trial" && chmod 700 "$trial"; } 2>&1) || fail cache "${said##*: }"
  "$trial" 2>/dev/null || fail noexec
  say free "$(df -Pk "$builds" | sed -n '2s/.* \([0-9][0-9]*\)  *[0-9]*% .*/\1/p')"
}

unpack() { # unpack <directory>: gives up if nothing arrives, because a dead link never ends the input
  exec 3<&0
  tar -x -f - -C "$1" <&3 2>"$1/errors" &
  unpacker=$! size=0 stalled=0
  while kill -0 $unpacker 2>/dev/null; do
    sleep 1
    former=$size size=$(du -sk "$1")
    if [ "$size" = "$former" ]; then stalled=$((stalled + 1)); else stalled=0; fi
    [ $stalled -lt $stalled_seconds ] || kill $unpacker
  done
  wait $unpacker
}

install_build() { # install_build <build>: from a tar archive on standard input, whose last file is named checksums
  new=$(mktemp -d "$builds/copy.XXXXXX" 2>&1) || { say ready && fail cache "${new##*: }"; }
  remove_at_exit "$new"
  say ready
  { unpack "$new" && [ -f "$new/$1/checksums" ]; } || fail copy "$(cat "$new/errors")"
  said=$(checksums "$new/$1" 2>&1 >"$new/$1/checksums") || fail copy "$said"
  require_java "$new/$1"
  find "$new" -type f -exec sync {} + # or the disk would write them during the measurement
  # Another run may have installed it meanwhile. A rename never replaces a directory that has files.
  [ ! -e "$builds/$1" ] || is_installed "$builds/$1" || mv "$builds/$1" "$new/damaged"
  said=$(mv "$new/$1" "$builds/" 2>&1) || is_installed "$builds/$1" || fail copy "$said"
  touch "$builds/$1"
  say end
}

serve() { # serve <new directory> <command>...: the node removes the directory itself, unless it is killed
  folder=$1
  shift
  say ready
  [ ! -e "$folder" ] || exit 1
  remove_at_exit "$folder" "$in_use"
  "$@" --dir "$folder"
}

serve_build() { # serve_build <build> <secret> <new directory> <argument>...: a function's arguments show in no process list
  build=$builds/$1 ACKMARK_SECRET=$2 folder=$3
  shift 3
  in_use=$build/in-use.$$ ACKMARK_JAVA_HOME=$build/runtime
  export ACKMARK_SECRET ACKMARK_JAVA_HOME
  touch "$in_use"
  serve "$folder" "$build/ackmark" "$@"
}
