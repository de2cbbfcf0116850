#!/bin/sh
# Runs the version of Maven that .mvn/wrapper names, and downloads it the first time, so that a JDK is enough: ./mvnw verify
set -eu
root=$(cd "$(dirname "$0")" && pwd)
wrapper=$root/.mvn/wrapper
name=$(sed -n 's,^distributionUrl=.*/\(.*\)-bin\.zip$,\1,p' "$wrapper/maven-wrapper.properties")
maven=${MAVEN_USER_HOME:-$HOME/.m2}/wrapper/$name

if [ ! -x "$maven/bin/mvn" ]; then
  java=${JAVA_HOME:+$JAVA_HOME/bin/}java
  if ! command -v "$java" >/dev/null; then
    echo "$java was not found: install a JDK 17 or newer, or set JAVA_HOME to one." >&2
    exit 1
  fi
  # shellcheck disable=SC2086 # several options, such as those of a proxy
  "$java" ${MAVEN_OPTS:-} "$wrapper/InstallMaven.java" "$wrapper/maven-wrapper.properties" "$maven"
fi
exec "$maven/bin/mvn" "$@"
