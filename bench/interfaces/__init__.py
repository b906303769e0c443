# Times every interface: see interfaces.sh.
