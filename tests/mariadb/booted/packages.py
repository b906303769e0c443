# What the packages give to a person and to a programmer.
import re
import shutil

from steps import demand, step

from .pages import ROOT

# The project has no licence and no address.
ALLOWED_ERRORS = ("no-copyright-file", "malformed-contact", "bogus-mail-host",
                  "bogus-mail-host-in-debian-changelog")
COMPLETE = """. /usr/share/bash-completion/completions/hauberk
offer() {
  COMP_WORDS=(hauberk "$@") COMP_CWORD=$#
  _hauberk hauberk "${COMP_WORDS[-1]}" "${COMP_WORDS[-2]}"
  echo "${COMPREPLY[*]}"
}
offer ar; offer certs rotate-ca sw; offer node --log-level w; offer certs renew --di
"""
BUILD = """for project in project c_project; do for kind in static shared; do
  cmake -S $project -B $project/$kind -DKIND=$kind -DEXAMPLES=/srv/examples; cmake --build $project/$kind
done; done
c++ -std=c++20 examples/hello_group.cpp -o hello $(pkg-config --cflags --libs hauberk)
cc -std=c99 examples/hello_group.c -o hello_c $(pkg-config --cflags --libs hauberk)
"""
GREET = """number=0 pids=
for program in {}; do
  number=$((number + 1))
  timeout 60 $program "group.name=g; pc.durable=no;
    node.name=n$number; gmcast.listen_addr=127.0.0.1:456$number;
    socket.ssl=no; gmcast.peers=127.0.0.1:4561; pc.bootstrap=$((number == 1))" & pids+=" $!"
done
for pid in $pids; do wait "$pid"; done
"""


def contents(site):
    """lintian, the manual page, the completion, and programs built with the development package alone"""
    with step("lintian finds no error") as result:
        said = (site.builder / "lintian.txt").read_text()
        errors = re.findall(r"^E: [\w-]+: (\S+)", said, re.M)
        demand(f"lintian has looked: {said}", "no-copyright-file" in errors)
        demand(f"no other error in: {said}", set(errors) <= set(ALLOWED_ERRORS))
        result.note(f"warnings: {sorted(set(re.findall(r'^W: [^ ]+ ([^ ]+)', said, re.M)))}")
    machine, = site.boot(1)
    with step("C and C++ programs build, and hear each other"):
        machine.run("apt install --yes ./packages/libhauberk*.deb cmake make")
        for folder in ("examples", "tests/consumer/project", "tests/consumer/c_project"):
            shutil.copytree(ROOT / folder, machine.path("/srv") / (ROOT / folder).name)
        machine.run(BUILD)
        for programs in ("./hello ./hello_c project/static/consumer",
                         "*project/shared/consumer c_project/static/consumer"):
            said = machine.run(GREET.format(programs))
            demand(f"each of three hears three hellos: {said}", said.count("hello from") == 9)
    with step("the tool has a manual page and a completion"):
        machine.run("apt install --yes ./packages/hauberk_*.deb man-db")
        page = machine.run("man --warnings hauberk 2>&1")
        demand(f"the page has the commands: {page}", "hauberk certs renew" in page and "troff" not in page)
        demand("it has their flags", "--peer HOST:PORT" in page)
        offers = machine.run(COMPLETE).split()
        demand(f"bash completes rightly: {offers}", offers == ["arbitrator", "switch", "warning", "--dir"])
