#!/usr/bin/env python3
"""Generates a C++ file that uses every function, field and enumerator of the public headers (docs/stability.md). It compiles as long
as their arguments, defaults and result types stay compatible.
    tests/release/record_calls.py PROJECT >tests/release/COMMIT/programs/calls.inc
PROJECT: a checkout of the released commit. Needs the package python3-clang-19."""
import os
import re
import sys

from clang import cindex
from clang.cindex import AccessSpecifier, CursorKind, TypeKind

FOLDERS = ["client", "client/adapters", "tools", "task", "base"]
ALONE = ["platform/daemon/embedded_site.h", "platform/sim/test_plant.h"]
#: Lower-layer headers whose types appear in public signatures.
BELOW = ["platform/wire/", "platform/config/plant_file.h", "platform/log/log_file.h", "platform/daemon/site_daemon.h"]
SHORT = [("std::basic_string<char>", "std::string"), ("std::basic_string_view<char>", "std::string_view"),
         ("std::chrono::duration<long, std::ratio<1, 1000000000>>", "cohort::Duration"),
         ("std::vector<unsigned char>", "cohort::Bytes"), ("std::span<const unsigned char>", "cohort::ByteView")]
#: Headers for the built-in tools. The client protocol records that they refer to may change.
INNER = ("platform/client/tooling.h", "platform/client/calls.h", "platform/client/payload.h")
CLASSES = (CursorKind.CLASS_DECL, CursorKind.STRUCT_DECL)


def public_headers(project):
    headers = list(ALONE)
    for folder in FOLDERS:
        path = os.path.join("platform", folder)
        headers += [os.path.join(path, name) for name in os.listdir(os.path.join(project, path)) if name.endswith(".h")]
    for header in sorted(headers):
        with open(os.path.join(project, header), encoding="utf-8") as file:
            if not re.search(r"Private[\s/]+to", file.read()):
                yield header


def spelled(kind):
    text = kind.get_canonical().spelling
    for long, short in SHORT:
        text = text.replace(long, short)
    return text


def value(kind):
    return f"of<{spelled(kind)}>()"


def arguments(function):
    """Yields every valid argument list, with and without default arguments."""
    given = [child for child in function.get_children() if child.kind == CursorKind.PARM_DECL]
    needed = len(given)
    while needed > 0 and any(token.spelling == "=" for token in given[needed - 1].get_tokens()):
        needed -= 1
    for count in range(needed, len(given) + 1):
        yield [value(parameter.type) for parameter in given[:count]]


class Writer:
    def __init__(self, project, headers):
        self.project = os.path.realpath(project)
        self.headers = set(headers)
        self.lines = []
        self.done = set()
        self.below = []
        self.is_inner = False

    def file_of(self, cursor):
        name = cursor.location.file
        return os.path.relpath(os.path.realpath(name.name), self.project) if name else ""

    def says(self, text):
        self.lines.append(text.replace("cohort::", ""))

    def gives(self, expression, kind):
        self.says(f"static_assert(gives<decltype({expression}), {spelled(kind)}>);")

    def note(self, kind):
        """Queues the lower-layer classes that a public declaration refers to."""
        if self.is_inner:
            return
        kind = kind.get_canonical()
        while kind.kind in (TypeKind.LVALUEREFERENCE, TypeKind.RVALUEREFERENCE, TypeKind.POINTER):
            kind = kind.get_pointee().get_canonical()
        for number in range(max(kind.get_num_template_arguments(), 0)):
            self.note(kind.get_template_argument_type(number))
        if kind.kind == TypeKind.FUNCTIONPROTO:
            for part in [kind.get_result(), *kind.argument_types()]:
                self.note(part)
        declared = kind.get_declaration()
        if self.file_of(declared).startswith(tuple(BELOW)) and declared.get_usr() not in self.done:
            self.below.append(declared)

    def scope(self, cursor):
        for child in cursor.get_children():
            if child.kind == CursorKind.NAMESPACE:
                if child.spelling not in ("detail", ""):
                    self.scope(child)
            elif self.file_of(child) in self.headers:
                self.is_inner = self.file_of(child) in INNER
                self.declaration(child)

    def declaration(self, cursor):
        is_special = cursor.kind in CLASSES and cursor.get_num_template_arguments() > 0
        if cursor.get_usr() in self.done or cursor.spelling.startswith("operator") or is_special:
            return
        name = qualified(cursor)
        if cursor.kind in CLASSES and cursor.is_definition():
            self.done.add(cursor.get_usr())
            self.of_class(cursor, name)
        elif cursor.kind == CursorKind.ENUM_DECL and cursor.is_definition():
            self.done.add(cursor.get_usr())
            for each in cursor.get_children():
                if each.kind == CursorKind.ENUM_CONSTANT_DECL:
                    self.says(f"static_assert(static_cast<long>({name}::{each.spelling}) == {each.enum_value});")
        elif cursor.kind == CursorKind.FUNCTION_DECL:
            self.done.add(cursor.get_usr())
            self.of_function(cursor, name)
        elif cursor.kind == CursorKind.VAR_DECL:
            self.done.add(cursor.get_usr())
            self.gives(name, cursor.type)
        elif cursor.kind in (CursorKind.TYPE_ALIAS_DECL, CursorKind.TYPEDEF_DECL):
            self.done.add(cursor.get_usr())
            self.note(cursor.underlying_typedef_type)
            self.says(f"static_assert(std::is_same_v<{name}, {spelled(cursor.underlying_typedef_type)}>);")
        elif cursor.kind == CursorKind.USING_DECLARATION:
            self.done.add(cursor.get_usr())
            named = "".join(token.spelling for token in cursor.get_tokens()).removeprefix("using").rstrip(";")
            for target in cursor.get_children():
                if target.kind != CursorKind.NAMESPACE_REF and target.referenced:
                    self.note(target.referenced.type)
            self.says(f"static_assert(std::is_same_v<{name}, {named}>);")

    def of_function(self, cursor, name):
        self.note(cursor.result_type)
        for parameter in cursor.get_arguments():
            self.note(parameter.type)
        for given in arguments(cursor):
            self.gives(f"{name}({', '.join(given)})", cursor.result_type)

    def of_class(self, cursor, name):
        self.says(f"\n// {name}")
        fields = []
        is_aggregate = True
        for child in cursor.get_children():
            if child.kind == CursorKind.CXX_BASE_SPECIFIER:
                is_aggregate = False
            if child.kind == CursorKind.CONSTRUCTOR:
                is_aggregate = False
            if child.access_specifier != AccessSpecifier.PUBLIC:
                is_aggregate = is_aggregate and child.kind != CursorKind.FIELD_DECL
                continue
            if child.kind == CursorKind.FIELD_DECL:
                fields.append(child)
                self.of_field(child, name)
            elif child.kind == CursorKind.CXX_METHOD:
                is_aggregate = is_aggregate and not child.is_virtual_method()
                self.of_method(child, name)
            elif child.kind == CursorKind.CONSTRUCTOR and not cursor.is_abstract_record():
                self.of_constructor(child, name)
            elif child.kind in CLASSES + (CursorKind.ENUM_DECL, CursorKind.TYPE_ALIAS_DECL, CursorKind.VAR_DECL):
                self.declaration(child)
        if is_aggregate and fields:
            given = [f".{field.spelling} = {value(field.type)}" for field in fields]
            self.gives(f"{name}{{{', '.join(given)}}}", cursor.type)
            self.gives(f"{name}{{{', '.join(value(field.type) for field in fields)}}}", cursor.type)

    def of_field(self, field, name):
        self.note(field.type)
        self.says(f"static_assert(holds<decltype((of<{name}&>().{field.spelling})), {spelled(field.type)}>);")

    def of_method(self, method, name):
        if method.is_deleted_method():
            return
        self.note(method.result_type)
        for parameter in method.get_arguments():
            self.note(parameter.type)
        object_kind = f"const {name}&" if method.is_const_method() else f"{name}&"
        if method.spelling in ("operator==", "operator<=>", "operator="):
            return
        callee = f"{name}::" if method.is_static_method() else f"of<{object_kind}>()."
        for given in arguments(method):
            self.gives(f"{callee}{method.spelling}({', '.join(given)})", method.result_type)

    def of_constructor(self, constructor, name):
        if constructor.is_deleted_method() or any(is_hidden(each.type) for each in constructor.get_arguments()):
            return
        for parameter in constructor.get_arguments():
            self.note(parameter.type)
        for given in arguments(constructor):
            kinds = [name] + [text[3:-3] for text in given]
            self.says(f"static_assert(std::is_constructible_v<{', '.join(kinds)}>);")


def is_hidden(kind):
    """Returns whether the type or one of its template arguments is private."""
    kind = kind.get_canonical()
    parts = [kind.get_template_argument_type(number) for number in range(max(kind.get_num_template_arguments(), 0))]
    return kind.get_declaration().access_specifier == AccessSpecifier.PRIVATE or any(is_hidden(part) for part in parts)


def qualified(cursor):
    names = []
    while cursor is not None and cursor.kind != CursorKind.TRANSLATION_UNIT:
        if cursor.spelling:
            names.append(cursor.spelling)
        cursor = cursor.semantic_parent
    return "::".join(reversed(names))


def main():
    if len(sys.argv) != 2 or sys.argv[1].startswith("-"):
        sys.exit(__doc__)
    project = sys.argv[1]
    headers = list(public_headers(project))
    includes = "".join(f'#include "{header}"\n' for header in headers)
    cindex.Config.set_library_file("/usr/lib/llvm-19/lib/libclang-19.so.1")
    source = os.path.join(os.path.realpath(project), "all.cpp")
    unit = cindex.Index.create().parse(source, ["-std=c++23", "-I" + os.path.dirname(source), "-resource-dir=/usr/lib/llvm-19/lib/clang/19"],
                                       unsaved_files=[(source, includes)])
    faults = [str(each) for each in unit.diagnostics if each.severity >= cindex.Diagnostic.Error]
    if faults:
        sys.exit("\n".join(faults))
    writer = Writer(project, headers)
    for top in unit.cursor.get_children():
        if top.kind == CursorKind.NAMESPACE and top.spelling == "cohort":
            writer.scope(top)
    writer.is_inner = False
    while writer.below:
        writer.declaration(writer.below.pop(0))
    print(HEAD + includes + "\nnamespace cohort {\n" + "\n".join(writer.lines) + "\n}  // namespace cohort")


HEAD = """\
// Written by tests/release/record_calls.py: every function, field and enumerator of the public headers, as a program may use it.
"""

if __name__ == "__main__":
    main()
