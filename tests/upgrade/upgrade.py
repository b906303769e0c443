# What tests/upgrade/run.sh does with its two programs: upgrade.py BEFORE PROTOCOL NOW PROTOCOL FOLDER OPTIONS
import hashlib, json, os, signal, socket, subprocess, sys, time

before, protocol_before, now, protocol_now, work, more_options = sys.argv[1:]
patience = 60  # seconds, for each thing that is waited for
names = ["n1", "n2", "n3"]
started = []


class Node:
    """One process, for one stay in the group, in which it broadcasts all the time."""

    def __init__(self, number, program, is_first=False):
        self.name, self.program, self.read, self.rest = names[number], program, 0, b""
        self.views, self.messages, self.tickets, self.digest = [], [], {}, None
        self.policies = {}  # by position
        self.out, self.log = (f"{work}/{len(started)}.{kind}" for kind in ("out", "log"))
        # Some values that are not the defaults: what is new in a version must not make neighbours differ in them. But
        # for evs.suspect_timeout: version 1 let nodes differ in it, which no lease survives, and 2 refuses.
        options = f"""group.name=upgraded; node.name={self.name}; node.state_dir={work}/{self.name}
            gcs.fc_policy=demote; socket.ssl_compression=lz4; socket.ssl_profile=strict
            gmcast.listen_addr=127.0.0.1:{ports[number]}; gmcast.peers={','.join(f'127.0.0.1:{one}' for one in ports)}
            socket.ssl_cert={work}/certs/{self.name}.pem; socket.ssl_key={work}/certs/{self.name}-key.pem
            socket.ssl_ca={work}/certs/ca.pem; pc.bootstrap={'yes' if is_first else 'no'}
            {more_options}"""
        load = ["--count", "1000000", "--rate", "300", "--size", "200"]
        with open(self.out, "wb") as out, open(self.log, "wb") as log:
            self.process = subprocess.Popen([program, "node", "--json", "--digest", *load, "--options", options],
                                            stdin=subprocess.DEVNULL, stdout=out, stderr=log)
        started.append(self)

    def look(self):
        """Takes in what it has said since the last look."""
        with open(self.out, "rb") as file:
            file.seek(self.read)
            more = file.read()
        self.read += len(more)
        *lines, self.rest = (self.rest + more).split(b"\n")
        for event in map(json.loads, lines):
            if event["event"] == "view": self.views.append(event)
            elif event["event"] == "message": self.messages.append((event["position"], event["sender"], event["text"]))
            elif event["event"] == "outcome": self.tickets[event["ticket"]] = event["result"]
            elif event["event"] == "policy": self.policies[event["position"]] = event
            elif event["event"] == "digest": self.digest = event["sha256"]
        return self

    def is_in_whole_group(self):
        """All three are in its newest view, and count."""
        self.look()
        return bool(self.views) and {one["name"]: one["weight"] for one in self.views[-1]["members"]} == dict.fromkeys(names, 1)

    def leave(self):
        self.process.send_signal(signal.SIGTERM)
        demand(f"{self.name} leaves in order", self.process.wait(patience) == 0)
        self.look()


def demand(what, holds):
    if holds: return
    for one in started: print(f"--- {one.name} by {one.program}\n{open(one.log).read()[-2000:]}", file=sys.stderr)
    sys.exit(f"upgrade: not so: {what}")


def wait(what, condition):
    end = time.monotonic() + patience
    while not condition() and time.monotonic() < end: time.sleep(0.05)
    demand(what, condition())


def replace(number, program):
    """While the two others go on. The protocol that the group speaks then, if one of this version is there to tell."""
    group[number].leave()
    group[number] = Node(number, program)
    wait(f"{names[number]} is back and counts", lambda: all([one.is_in_whole_group() for one in group]))
    had = [len(one.messages) for one in group]
    wait("messages go on", lambda: all(len(one.look().messages) > count + 300 for one, count in zip(group, had)))
    protocol = next((one.views[-1]["protocol"] for one in group if one.program == now), None)
    print(f"upgrade: {names[number]} has {'this' if program == now else 'the older'} version"
          + (f", the group speaks protocol {protocol}" if protocol else ""), flush=True)
    return protocol


def check_stay(one, stream, views):
    """What one process was told, against `stream` and `views`, which are what all of them were told together."""
    demand(f"{one.name} could open its history file", "of a newer version" not in open(one.log).read())
    positions = [position for position, *_ in one.messages]
    demand(f"{one.name} got every message once and in order",
           positions == [each for each in sorted(stream) if each <= positions[-1]])
    digest = hashlib.sha256()
    for position, _, text in one.messages:
        digest.update(position.to_bytes(8, "big") + len(text).to_bytes(8, "big") + text.encode())
    demand(f"the digest of {one.name} is the one of these messages", one.digest == digest.hexdigest())
    demand(f"all broadcasts of {one.name} were committed",
           sorted(one.tickets) == list(range(1, len(one.tickets) + 1)) and set(one.tickets.values()) == {"committed"})
    numbers = [view["number"] for view in one.views]
    demand(f"{one.name} missed no view, had a quorum all the time and lost nobody",
           numbers == [each for each in sorted(views) if numbers[0] <= each <= numbers[-1]]
           and all(view["primary"] and not view["lost"] for view in one.views))


def check():
    stream, views = {}, {}
    for one in started:
        for position, *what in one.messages:
            demand(f"position {position} is the same at all", stream.setdefault(position, what) == what)
        for view in one.views:
            what = [view["start"], [(each["name"], each["weight"]) for each in view["members"]]]
            demand(f"view {view['number']} is the same at all", views.setdefault(view["number"], what) == what)
    for one in started: check_stay(one, stream, views)
    sent = sum(len(one.tickets) for one in started)
    demand(f"{sent} broadcasts are {len(stream)} messages", sent == len(stream) > 0)
    steps = {position for one in started for position in one.policies}  # each takes the number of a view
    demand("there is no gap between the views", len(views) + len(steps) == max(views) - min(views) + 1)
    print(f"upgrade: {len(started)} stays of three nodes had the same {sent} messages and {len(views)} views")


kept = [socket.socket() for _ in names]
for one in kept: one.bind(("127.0.0.1", 0))
ports = [one.getsockname()[1] for one in kept]
for one in kept: one.close()
for name in names: os.mkdir(f"{work}/{name}")
subprocess.run([before, "certs", "--ca", "--node", *names, "--dir", f"{work}/certs"], check=True, stdout=subprocess.DEVNULL)
try:
    group = [Node(number, before, number == 0) for number in range(3)]
    wait("three of the older version are a group", lambda: all([one.is_in_whole_group() for one in group]))
    up = [replace(number, now) for number in (0, 1, 2)]
    if not more_options:
        demand("the policy stays while an older member is there", not any(one.policies for one in started[:3]))
        wait("the group becomes durable", lambda: any(
            step["step"] == "activated" and "pc.durable=yes" in step["text"] for step in group[0].look().policies.values()))
    down = [replace(number, before) for number in (2, 1, 0)]
    demand(f"the newer protocol is spoken while all have it, and only then: {up + down}",
           up[0] == up[1] == down[0] == down[1] == int(protocol_before)
           and up[2] == int(protocol_now) and down[2] is None)
    for one in group: one.leave()
    check()
finally:
    for one in started:
        if one.process.poll() is None: one.process.kill()
