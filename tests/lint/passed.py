"""Remembers the sources in which nothing was found, so that a long run goes on where it ended and the next one looks at changes only."""
import functools
import hashlib
import os
import re

import units


class Passed:
    """Each source is known by its options, the checks, its text and that of our headers which it reads."""

    def __init__(self, root, folder):
        self.root = root
        self.folder = folder
        self.text_of = functools.cache(units.read)
        self.included_by = functools.cache(self._included_by)
        self.checks = re.sub(r"^#.*\n", "", units.read(units.SETTINGS), flags=re.MULTILINE)
        os.makedirs(folder, exist_ok=True)

    def _included_by(self, file):
        names = re.findall(r'^\s*#\s*include ["<](.*?)[">]', self.text_of(file), flags=re.MULTILINE)
        paths = [os.path.join(folder, name) for name in names for folder in (os.path.dirname(file), self.root, f"{self.root}/tests")]
        return [os.path.normpath(path) for path in paths if os.path.isfile(path)]

    def files_of(self, source):
        files = {source}
        unread = [source]
        while unread:
            new = set(self.included_by(unread.pop())) - files
            files |= new
            unread += new
        return files

    def _mark(self, source, options):
        texts = [self.checks, source, *options, *map(self.text_of, sorted(self.files_of(source)))]
        return os.path.join(self.folder, hashlib.sha256("\0".join(texts).encode()).hexdigest())

    def has(self, source, options):
        """Asked before the source is looked at: a text is read once, so one that changes meanwhile is looked at again next time."""
        return os.path.exists(self._mark(source, options))

    def add(self, sources, options, mistakes):
        """A mistake in a header holds against each source that reads it."""
        faulty = {file for mistake in mistakes for file, _ in mistake.places}
        for source in sources:
            if not faulty & self.files_of(source):
                with open(self._mark(source, options), "w", encoding="utf-8"):
                    pass
