# The faults of a cluster in two segments: of its line and of its forwarders.
from .members import Database
from .stage import Stage


def find_forwarder(stage: Stage) -> Database:
    """A server that forwards now, or any server if none does."""
    servers = stage.dice.sample(stage.site.servers, len(stage.site.servers))
    before = [one.forwarded_bytes() for one in servers]
    stage.lead_in()
    for one, count in zip(servers, before):
        if one.forwarded_bytes() > count:
            stage.counts["forwarders-hit"] += 1
            stage.tell(f"{one.name} forwards")
            return one
    stage.counts["no-forwarder"] += 1
    return servers[0]


def cut_line(stage: Stage) -> None:
    near, far = stage.dice.sample(stage.site.segments, 2)
    network = stage.site.network
    earlier_cuts = set(network.cuts)
    stage.lead_in()
    for _ in range(stage.dice.choice([0, 0, 2])):
        stage.cut("line", near, far)
        stage.gap()
        network.cuts = set(earlier_cuts)
        network.write_rules()
        stage.tell("line back")
        stage.gap(is_short=True)
    stage.cut("line", near, far, is_one_way=stage.dice.random() < 0.3)


def lose_segment(stage: Stage) -> None:
    stage.crash(stage.dice.choice(stage.site.segments),
                is_power_cut=stage.dice.random() < 0.5)


def kill_forwarder(stage: Stage) -> None:
    for _ in range(stage.dice.choice([1, 1, 2])):
        stage.crash([find_forwarder(stage)],
                    is_power_cut=stage.dice.random() < 0.3)


def pause_forwarder(stage: Stage) -> None:
    forwarder = find_forwarder(stage)
    forwarder.freeze()
    stage.tell(f"pause {forwarder.name}")


def stop_forwarder(stage: Stage) -> None:
    stage.stop(find_forwarder(stage))


def cut_forwarder(stage: Stage) -> None:
    """Some servers still reach it, so they may go on relying on it."""
    forwarder = find_forwarder(stage)
    others = [one for one in stage.dice.choice(stage.site.segments)
              if one is not forwarder]
    if stage.dice.random() < 0.4:
        others = [stage.dice.choice(others)]
    sources, targets = stage.dice.sample([[forwarder], others], 2)
    stage.cut("links", sources, targets, is_one_way=stage.dice.random() < 0.4)
