"""Converts the log that cohort-scheduling wrote into the input of `scheduling-log replay`.

The formats are in docs/formats: group-log.md, scheduling-log.md and message.md."""
import contextlib
import io
import sqlite3

UPDATE, CHECKPOINT = 2, 4
COMMAND = 2
INTEGER_FIELD = 1
PROCESS_BYTES = 8


class Record(io.BytesIO):
    def byte(self):
        return self.read(1)[0]

    def varint(self):
        byte = self.byte()
        return byte if byte < 128 else byte - 128 + (self.varint() << 7)

    def skip_varints(self, count):
        for _ in range(count):
            self.varint()

    def nested(self):
        return Record(self.read(self.varint()))

    def at_end(self):
        return self.tell() == len(self.getvalue())


def read_checkpoint(image):
    """Returns the number of commands that a checkpoint contains, and its book."""
    image.skip_varints(2)  # no members, one domain
    assert image.nested().getvalue() == b"plant book"
    snapshot = image.nested().nested()
    snapshot.varint()  # the life
    position = snapshot.varint()
    snapshot.skip_varints(2 * snapshot.varint())  # the table of lives
    return position, snapshot.nested().getvalue()


def read_commands(record):
    """Yields the number and the line of each command in an update."""
    record.skip_varints(5)  # origin, view, number and epoch
    record.read(PROCESS_BYTES + 1)  # sender and entry
    message = record.nested()
    message.skip_varints(2)  # the envelope: its kind and call number
    fields = {}
    for _ in range(message.varint()):
        name = message.nested().getvalue()
        fields[name] = message.varint() if message.byte() == INTEGER_FIELD else message.nested()
    while not fields[b"records"].at_end():
        entry = fields[b"records"].nested()
        if entry.byte() == COMMAND:
            entry.varint()  # the life
            yield entry.varint(), f"{entry.varint() // 2} {entry.nested().getvalue().hex()}\n"


def read_stored_log(path):
    with contextlib.closing(sqlite3.connect(path)) as database:
        rows = database.execute("SELECT record FROM log_records WHERE log = 'scheduling' ORDER BY number").fetchall()
    checkpoints, commands, parts = [], {}, b""
    for record in (Record(row[0]) for row in rows):
        kind = record.byte()
        if kind == CHECKPOINT:
            has_more = record.byte()
            record.read(PROCESS_BYTES)
            parts += record.nested().getvalue()
            if not has_more:
                checkpoints.append(read_checkpoint(Record(parts)))
                parts = b""
        elif kind == UPDATE:
            commands.update(read_commands(record))
    position, book = checkpoints[0]
    return (book.hex() + "\n" + "".join(commands[number] for number in range(position + 1, max(commands) + 1))).encode()
