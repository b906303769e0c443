#!/usr/bin/env python3
# Fails for a call or a field of the C++ headers that the C headers lack.
#
# `group::x` is hauberk_x or hauberk_get_x, `stream::x` is hauberk_stream_x, and a field `x` is x or is_x.
# Whatever has another name, or several overloads, is in the table, with one entry for each overload.
import collections
import pathlib
import re
import sys

HEADERS = pathlib.Path(__file__).resolve().parents[2] / "include" / "hauberk"
PREFIXES = {"group": "hauberk_", "config": "hauberk_", "stream": "hauberk_stream_",
            "service": "hauberk_service_"}
STRUCTS = {"link_row": "link", "state_request": "guest", "filler": "event", "recovered_position": "position",
           "application_progress": "progress", "fragment": "message"}
OTHERWISE = {
    "group::join": "hauberk_join host.replay",
    "group::broadcast": "hauberk_broadcast hauberk_broadcast hauberk_broadcast_all "
                        "hauberk_broadcast_gathered hauberk_broadcast_async",
    "group::receive": "hauberk_receive hauberk_receive",
    "group::fence": "hauberk_fence hauberk_fence_async",
    "group::open_stream": "hauberk_open_stream hauberk_open_stream_async",
    "group::begin_leaving": "hauberk_begin_leaving hauberk_begin_leaving_within",
    "group::save_left_out": "hauberk_save_left_out hauberk_save_left_out_range",
    "group::get_option": "hauberk_get_option_now",
    "group::options": "hauberk_get_options_now",
    "group::closed": "hauberk_receive",
    "group::current_view": "hauberk_get_view",
    "config::parse": "hauberk_get_options",
    "config::load": "hauberk_load_options",
    "config::given": "hauberk_load_options",
    "config::known_options": "hauberk_known_option",
    "config::get": "hauberk_get_option",
    "config::text": "hauberk_get_options",
    "config::inside": "hauberk_join",
    "service::submit": "hauberk_service_submit hauberk_service_submit",
    "service::submit_async": "hauberk_service_submit_async hauberk_service_submit_async_within",
    "service::wait": "hauberk_service_wait hauberk_service_wait_until",
    "service::no_limit": "hauberk_service_wait_until",
    "group::leave": "hauberk_leave hauberk_leave_async",
    "service::current_view": "hauberk_service_get_view",
    "state_machine::state_on_disk": "state_machine.commit",
    "host::stop": "hauberk_interrupt",
    "error::code": "error.code",
    "farewell::reason": "farewell.code",
    "fragment::is_last": "message.part",
    "fragment::is_cancelled": "message.part",
    "message::mine": "message.ticket",
    "message::text": "message.payload",
    "state_request::to": "guest.stream",
}
# Values that C has in another form: as text, as codes, or by name through hauberk_get_metric.
WITHOUT_STRUCT = {"uuid", "result", "metrics.hpp", "asio.hpp"}


def code_of(path):
    return re.sub(r"//[^\n]*|/\*.*?\*/|^#[^\n]*", "", path.read_text(), flags=re.S | re.M)


def without_inner(text, begin, end, instead):
    """Replaces each outermost pair of these brackets, with what it has."""
    made, depth = "", 0
    for one in text:
        depth += one == begin
        if depth == 0:
            made += one
        if one == end:
            depth -= 1
            made += instead if depth == 0 else ""
    return made


def types_of(code):
    """The name and the public declarations of each class and struct in the namespace."""
    pattern = r"^(?:typedef )?(?:class|struct) (?:HAUBERK_API )?(\w+) \{(.*?)^\}"
    for found in re.finditer(pattern, code, re.S | re.M):
        yield found[1], without_inner(found[2].split("private:")[0].replace("public:", ""), "{", "}", ";")


def members_of(name, body):
    for declaration in body.split(";"):
        if re.search(r"^\s*(using|enum|class|struct)\b|\boperator\b", declaration):
            continue
        flat = without_inner(without_inner(declaration, "<", ">", " "), "(", ")", "()")
        found = re.search(r"(\w+)\s*(\(\)|=|$)", flat.strip())
        if found and found[1] != name:
            yield found[1]


def c_names():
    code = "".join(code_of(path) for path in HEADERS.glob("*.h"))
    names = set(re.findall(r"\b(hauberk_\w+)\(", code))
    for name, body in types_of(code):
        fields = re.findall(r"\(\*(\w+)\)", body)
        fields += re.findall(r"(\w+)\s*(?:\[\d+\])?[,;]", without_inner(body, "(", ")", " ()"))
        names |= {f"{name.removeprefix('hauberk_')}.{field}" for field in fields}
    return names


def main():
    in_c, missing = c_names(), []
    in_cpp = collections.Counter(
        (name, member) for path in HEADERS.glob("*.hpp") if path.name not in WITHOUT_STRUCT
        for name, body in types_of(code_of(path)) if name not in WITHOUT_STRUCT
        for member in members_of(name, body))
    for (name, member), overloads in in_cpp.items():
        if name in PREFIXES:
            usual = {PREFIXES[name] + member, f"{PREFIXES[name]}get_{member}"}
        else:
            usual = {f"{STRUCTS.get(name, name)}.{prefix}{member}" for prefix in ("", "is_")}
        listed = OTHERWISE.get(f"{name}::{member}", "").split()
        is_listed = len(listed) == overloads and in_c >= set(listed)
        if not (is_listed if listed else overloads == 1 and usual & in_c):
            missing.append(f"{name}::{member}")
    unseen = set(OTHERWISE) - {"::".join(one) for one in in_cpp}
    if missing or unseen:
        sys.exit(f"parity: C lacks {missing}; the C++ headers no longer have {sorted(unseen)}")
    print(f"parity: C has all {len(in_cpp)} calls and fields")


main()
