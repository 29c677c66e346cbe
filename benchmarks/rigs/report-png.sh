#!/bin/sh
# Makes the README's pictures from the opening of a report: report.png, which is legible on a phone,
# and report-wide.png. Needs Chromium, and uses the font Inter if it is installed.
set -eu
report=${1:?usage: report-png.sh REPORT.html [DIRECTORY]}
out=${2:-$(dirname "$0")/../docs}
scratch=$(mktemp -d)
trap 'rm -rf "$scratch"' EXIT

# The page's policy would refuse the added style and script.
sed 's/<meta http-equiv=[^>]*>//' "$report" >"$scratch/page.html"
cat >>"$scratch/page.html" <<HTML
<style>
:root { color-scheme: light; }
body { font-family: Inter, system-ui, sans-serif; }
header { padding: 14px 12px 1px; }
.run h1 { font-size: 20px; margin-bottom: 14px; }
.opening { margin-bottom: 12px; }
.brand, details, main, footer { display: none; }
</style>
<script>document.title = "height " + document.querySelector("header").offsetHeight;</script>
HTML

browse() {
  [ "$(id -u)" != 0 ] || set -- --no-sandbox "$@" # Chromium has no sandbox for root
  "${CHROMIUM:-chromium}" --headless --disable-background-networking --disable-component-update \
    --disable-gpu --hide-scrollbars --log-level=3 \
    --force-device-scale-factor=2 --user-data-dir="$scratch/profile" "$@" "file://$scratch/page.html"
}

shoot() {
  height=$(browse --window-size="$1,2000" --dump-dom | sed -n 's/.*<title>height \([0-9]*\)<.*/\1/p')
  browse --window-size="$1,${height:?the browser showed no report}" --screenshot="$out/$2"
}
shoot 520 report.png
shoot 1080 report-wide.png
