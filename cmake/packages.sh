# The Debian packages that each part of Hauberk needs. Sourced by build.sh and install-deps.sh.
# shellcheck shell=bash

declare -A packages_for
packages_for[library]="g++ cmake ninja-build pkg-config libboost-dev libssl-dev libprotobuf-dev protobuf-compiler
  liblz4-dev libzstd-dev libisal-dev libfmt-dev libutfcpp-dev"
packages_for[tool]="${packages_for[library]} libcli11-dev nlohmann-json3-dev libcpp-httplib-dev"
packages_for[provider]="${packages_for[library]} dpkg-dev file"  # cpack finds the dependencies of the .deb with these
packages_for[bench]="${packages_for[library]} libcli11-dev nlohmann-json3-dev libbenchmark-dev python3 gnuplot-nox
  openssl"
packages_for[tests]="${packages_for[tool]} ${packages_for[provider]} ${packages_for[bench]} patch libgtest-dev
  libgmock-dev libboost-context-dev openssh-client sslscan tcpdump iproute2 abigail-tools libsqlite3-dev"

# Prints the packages that are not installed, one on each line.
missing_packages() {  # PART or PACKAGE…
  local name wanted
  mapfile -t wanted < <(for name in "$@"; do echo "${packages_for[$name]:-$name}"; done | xargs -n 1 | sort -u)
  # shellcheck disable=SC2016  # the variables are dpkg-query's
  comm -23 <(printf '%s\n' "${wanted[@]}") \
    <(dpkg-query -W -f='${db:Status-Status} ${Package}\n' "${wanted[@]}" 2>/dev/null | sed -n 's/^installed //p' | sort -u)
}
