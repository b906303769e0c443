# Describes the shared library's binary interface in the XML of libabigail.
#
# The library has no debug information, and most of it would be of the inside.
# Nor does abidiff find a struct that only std::function or std::variant names.
# So a small stand-in is compiled from the public headers: one function for
# each type, constant and exported symbol.
import dataclasses
import pathlib
import re
import subprocess
import xml.etree.ElementTree as ET

COMPILERS = {"c": "gcc-12", "cxx": "g++-12"}  # others spell types otherwise
ALL_INLINE = {"asio.hpp", "certification.hpp", "gate.hpp"}

CXX_HEAD = """#include <hauberk/hauberk.hpp>
#include <hauberk/service.hpp>
template <class... A> struct taking {
  template <class R> static auto of(R (*)(A...)) -> R (*)();
  template <class R, class C> static auto of(R (C::*)(A...)) -> R (*)(int);
  template <class R, class C>
  static auto of_const(R (C::*)(A...) const) -> R (*)(int);
};
template <class R, class... A> constexpr bool is_whole(R (*)(A...)) {
  if constexpr (std::is_void_v<R>) return true; else return sizeof(R) > 0;
}
"""


def output(*command, **how):
    return subprocess.run(command, check=True, stdout=subprocess.PIPE,
                          text=True, **how).stdout


@dataclasses.dataclass
class Library:
    headers: pathlib.Path  # the folder that has hauberk/
    symbols: dict          # name to version

    @staticmethod
    def of(file, headers):
        listed = output("nm", "-D", "--defined-only",
                        "--with-symbol-versions", file)
        return Library(headers, dict(re.findall(r"(\S+)@@(\S+)", listed)))

    def cxx_version(self):
        version, = {one for one in self.symbols.values() if "CXX" in one}
        return version.rpartition("_")[2]

    def texts(self, pattern):
        """Of the headers, without comments."""
        return [re.sub(r"/\*.*?\*/|//[^\n]*", "", one.read_text(), flags=re.S)
                for one in sorted((self.headers / "hauberk").glob(pattern))
                if one.name not in ALL_INLINE]


def cxx_types(text):
    """Those that a header defines, but for templates."""
    outer = None
    for template, indent, name in re.findall(
            r"^(template .*\n)?( *)(?:struct|class|union|enum(?: class)?) "
            r"(?:HAUBERK_API |\[\[\w+\]\] )*(\w+)(?: final)?(?: : [^{;]+)? \{",
            text, re.M):
        if not indent:
            outer = None if template else name
        if outer and not template:
            yield f"{outer}::{name}" if indent else name


def cxx_source(library):
    lines = [CXX_HEAD]
    for text in library.texts("*.hpp"):
        lines += [f'extern "C" void type_{name.replace("::", "_")}'
                  f"(hauberk::{name}*) {{}}" for name in cxx_types(text)]
    symbols = sorted(one for one in library.symbols if one.startswith("_Z"))
    plain = output("c++filt", input="\n".join(symbols)).splitlines()
    for symbol, signature in zip(symbols, plain):
        # A symbol's name has its parameters, and not what it returns.
        name, takes, const = re.fullmatch(
            r"([^(]+)\((.*)\)( const)?",
            re.sub(r"\[abi:\w+\]", "", signature)).groups()
        *_, owner, function = name.split("::")
        returns = ""
        if function.lstrip("~") != owner:
            pick = "of_const" if const else "of"
            returns = f"decltype(taking<{takes}>::{pick}(&{name}))"
            lines.append(f"static_assert(is_whole({returns}{{}}));")
        lines.append(f'extern "C" void symbol{symbol}({returns}) {{}}')
    return "\n".join(lines)


def c_source(library):
    text = "".join(library.texts("*.h"))
    lines = ["#include <hauberk/hauberk.h>", "#include <hauberk/service.h>"]
    lines += [f"void type_{name}({name}* one) {{}}"
              for name in re.findall(r"typedef struct (\w+) \{", text)]
    constants = re.findall(r"\b(HAUBERK_\w+) =|#define (HAUBERK_\w+) [(\d]",
                           text)
    lines += [f"void constant_{name}(char (*value_and_2)[{name} + 2]) {{}}"
              for name in map("".join, constants)
              if name not in ("HAUBERK_ABI", "HAUBERK_VERSION_NUMBER")]
    lines += [f"void {name}_in_{version.replace('.', '_')}"
              f"(__typeof__({name})* one) {{}}"
              for name, version in sorted(library.symbols.items())
              if name.startswith("hauberk_")]
    return "\n".join(lines)


def describe(library, face, folder):
    """The face "c" or "cxx"; `folder` is for files on the way."""
    if face == "c":
        source, text, options = "face.c", c_source(library), []
    else:
        # Of templates only the names are described, but for those of the
        # header that the source is named after.
        source, text = "result.cpp", cxx_source(library)
        options = ["-std=c++20", "-fno-access-control",
                   "-femit-class-debug-always",
                   "-femit-struct-debug-detailed=ord:any,gen:base"]
    (folder / source).write_text(text + "\n")
    output(COMPILERS[face], "-g", "-shared", "-fPIC", "-nostdlib", *options,
           f"-I{library.headers}", source, "-o", "face.so", cwd=folder)
    root = ET.fromstring(output(
        "abidw", "--no-corpus-path", "--no-comp-dir-path", "--no-show-locs",
        "--no-elf-needed", "--no-parameter-names", "--drop-undefined-syms",
        "--type-id-style", "hash", "face.so", cwd=folder))
    for owner in root.iter("class-decl"):  # symbols stand for them
        for one in owner.findall("member-function"):
            if "vtable-offset" not in one.attrib:
                owner.remove(one)
    return root
