# Servers on machines of their own, with Debian's configuration: how a cluster comes up, or says why not.
