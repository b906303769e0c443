# Random faults on real servers: README.md describes the test.
