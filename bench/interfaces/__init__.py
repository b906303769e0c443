"""Times every interface: see bench/interfaces.sh."""
