# The benchmarks at a distance: see bench/README.md.
