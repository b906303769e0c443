# A member in Python, by ctypes alone:  group.py LIBRARY OPTIONS TEXT [COUNT]
# Broadcasts TEXT, prints every message up to one that says "enough", or COUNT of them, leaves, and prints its farewell.
import ctypes as c
import sys


class Error(c.Structure):
    _fields_ = [("code", c.c_int32), ("text", c.c_char * 2044)]


class Certificate(c.Structure):
    _fields_ = [("subject", c.c_char_p)]  # the rest is not needed: structs are read where they lie


class Member(c.Structure):
    _fields_ = [("name", c.c_char_p), ("id", c.c_char_p), ("address", c.c_char_p), ("weight", c.c_uint32),
                ("is_arbitrator", c.c_int32), ("certificate", c.POINTER(Certificate))]


class View(c.Structure):
    _fields_ = [("history", c.c_char_p), ("number", c.c_uint64), ("epoch", c.c_uint64), ("is_primary", c.c_int32),
                ("protocol", c.c_uint32), ("start", c.c_uint64), ("members", c.POINTER(c.POINTER(Member))),
                ("members_count", c.c_size_t)]


class Message(c.Structure):
    _fields_ = [("position", c.c_uint64), ("ticket", c.c_uint64), ("sender", c.c_char_p), ("payload", c.c_void_p),
                ("size", c.c_size_t)]


class Farewell(c.Structure):
    _fields_ = [("code", c.c_int32), ("text", c.c_char_p)]


class Event(c.Structure):
    _fields_ = [("kind", c.c_int32), ("position", c.c_uint64), ("view", c.POINTER(View)),
                ("message", c.POINTER(Message)), ("outcome", c.c_void_p), ("policy", c.c_void_p),
                ("expiry", c.c_void_p), ("farewell", c.POINTER(Farewell))]


LOG = c.CFUNCTYPE(None, c.c_void_p, c.c_int, c.c_char_p)


class Host(c.Structure):
    _fields_ = [("struct_size", c.c_size_t), ("context", c.c_void_p), ("log", LOG), ("admit", c.c_void_p),
                ("passphrase", c.c_void_p)]


hauberk = c.CDLL(sys.argv[1])
why = Error()
group = c.c_void_p()


def call(name, *arguments):
    if getattr(hauberk, name)(*arguments, c.byref(why)) != 0:
        sys.exit(f"{name}: {why.text.decode()}")


def receive():
    event = c.POINTER(Event)()
    call("hauberk_receive", group, c.c_int64(30000), c.byref(event))
    return event.contents


host = Host(struct_size=c.sizeof(Host), log=LOG(lambda context, level, line: print(line.decode(), file=sys.stderr)))
call("hauberk_join", sys.argv[2].encode(), None, c.byref(host), c.byref(group))
text = sys.argv[3].encode()
left = int(sys.argv[4]) if len(sys.argv) > 4 else 0
NOT_PRIMARY = 1  # as for a moment when others join whose links are not made yet
while (sent := hauberk.hauberk_broadcast(group, text, c.c_size_t(len(text)), None, c.byref(why))) == NOT_PRIMARY:
    call("hauberk_wait_primary", group, c.c_int64(30000))
if sent != 0:
    sys.exit(f"hauberk_broadcast: {why.text.decode()}")
while True:
    event = receive()
    if event.view:
        view = event.view.contents
        members = [view.members[i].contents for i in range(view.members_count)]
        print("view of", *sorted(f"{one.name.decode()}({one.certificate.contents.subject.decode()})" for one in members))
    elif event.message:
        message = event.message.contents
        payload = c.string_at(message.payload, message.size).decode()
        print(message.position, message.sender.decode(), payload, flush=True)
        left -= 1
        if payload == "enough" or left == 0:
            break
call("hauberk_leave", group, c.c_int64(30000))
while not (event := receive()).farewell:
    pass
print("farewell", event.farewell.contents.code)
sys.exit(hauberk.hauberk_close(group))
