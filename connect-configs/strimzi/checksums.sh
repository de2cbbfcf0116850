#!/bin/sh
# checksums.sh FOLDER < kafka-connect.yaml: fills in the missing checksums from the archives' .sha512 files in the directory FOLDER.
set -eu
folder=$1
while IFS= read -r line; do
  case $line in
    *url:*) archive=${line##*/} ;;
    *'sha512sum: filled in by'*)
      read -r sum _ < "$folder/$archive.sha512"
      line="${line%%sha512sum:*}sha512sum: $sum"
      ;;
  esac
  printf '%s\n' "$line"
done
