# shellcheck shell=bash
# Sets JAVA_HOME to a JDK 25.
for javac in /usr/lib/jvm/*-25-*/bin/javac; do
  [ ! -x "$javac" ] || export JAVA_HOME=${javac%/bin/javac}
done
[ -x "${JAVA_HOME:-}/bin/javac" ] || { echo "no JDK 25 found; install one, or set JAVA_HOME to it" >&2; exit 2; }
