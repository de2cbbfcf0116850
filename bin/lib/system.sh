# Stops a command on a system that it doesn't support. The commands in bin call it before anything else,
# because macOS has bash 3.2, which fails on their later lines. So this file uses only the syntax of POSIX.

# The servers are programs for Linux with the GNU C library, and are watched through /proc.
require_linux() {
  [ "$(uname -s)" = Linux ] || refuse_system Linux "$(uname -s)"
  case $(ldd --version 2>&1 || true) in
    musl*) refuse_system "Linux with the GNU C library" "Linux with musl" ;;
  esac
}

# For the commands that start no server. Programs for Windows don't understand the paths of Git Bash or Cygwin.
require_linux_or_macos() {
  case $(uname -s) in
    Linux | Darwin) ;;
    *) refuse_system "Linux or macOS" "$(uname -s)" ;;
  esac
}

# refuse_system NEEDED FOUND. The exit code is the one with which the CLI says that it could not run.
refuse_system() {
  cat >&2 <<END
bin/${0##*/} needs $1, and this system is $2.
Run it in the development container or, on Windows, in WSL2. These commands open a shell in the container:

  docker build -t effectively-once -f .devcontainer/Dockerfile .
  docker run --rm -it effectively-once

docs/getting-started/container.md describes both ways.
END
  exit 3
}
