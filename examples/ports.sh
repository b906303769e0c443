# shellcheck shell=bash
# Ports of 127.0.0.1 that nobody listens on, below those that the kernel gives to clients.

# A port is free until its node starts, so those that were handed out count as taken, too.
taken_ports=" "

is_port_taken() {  # PORT
  [[ $taken_ports == *" $1 "* ]] || (exec 3<>"/dev/tcp/127.0.0.1/$1") 2>/dev/null
}

take_ports() {  # VARIABLE…
  local variable drawn
  for variable; do
    while drawn=$((10000 + (RANDOM << 15 | RANDOM) % 22000)); is_port_taken "$drawn"; do :; done
    taken_ports+="$drawn "
    printf -v "$variable" %d "$drawn"
  done
}
