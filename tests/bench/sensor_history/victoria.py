"""Runs Debian's VictoriaMetrics on the loopback interface, for tests/bench/history."""
import http.client
import shutil
import urllib.parse
from collections.abc import Iterator
from contextlib import closing, contextmanager
from pathlib import Path

from history_plant import Bench, DataSet, cpu_s, folder_bytes, median_cpu_ms, resident_mb
from process_plant import Failure, Plant, fresh, until

PORT = 7464
NOT_INSTALLED = "VictoriaMetrics was skipped; install the package victoria-metrics to compare with it."


class Victoria(Plant):
    def begin(self) -> None:
        self.launch("victoria", ["victoria-metrics", f"-httpListenAddr=127.0.0.1:{PORT}", "-storageDataPath=data", "-retentionPeriod=20y"])
        self.process = self.running["victoria"]
        until("VictoriaMetrics answers", self.is_ready)

    def is_ready(self) -> bool:
        try:
            return bool(self.request("/health"))
        except OSError:
            return False

    def request(self, path: str, body: bytes | None = None, **parameters: object) -> bytes:
        with closing(http.client.HTTPConnection("127.0.0.1", PORT, timeout=120)) as connection:
            connection.request("POST" if body else "GET", f"{path}?{urllib.parse.urlencode(parameters)}", body)
            reply = connection.getresponse()
            if reply.status >= 300:
                raise Failure(f"VictoriaMetrics refused {path}: {reply.read()[:300]!r}")
            return reply.read()

    def load(self, tables: list[Path]) -> None:
        for table in tables:
            header, _, rows = table.read_bytes().partition(b"\n")
            columns = "".join(f",{column + 2}:metric:s{column}" for column in range(header.count(b",")))
            self.request("/api/v1/import/csv", rows, format=f"1:time:rfc3339{columns}", extra_label=f"tool={table.stem.partition('-')[2]}")
        self.request("/internal/force_flush")

    def query_ms(self, path: str, min_values: int, **parameters: object) -> str:
        def ask() -> None:
            if self.request(path, nocache=1, **parameters).count(b",") < min_values:
                raise Failure(f"VictoriaMetrics returned fewer than {min_values} values for {parameters}")

        return f"{median_cpu_ms(self.process, ask):.1f} ms"


@contextmanager
def victoria(bench: Bench) -> Iterator[Victoria | None]:
    """Yields an empty, running server, or None if VictoriaMetrics is not installed."""
    if not shutil.which("victoria-metrics"):
        if NOT_INSTALLED not in bench.notes:
            bench.notes.append(NOT_INSTALLED)
        yield None
        return
    with Victoria(bench.programs, fresh(bench.folder / "victoria"), []) as server:
        server.begin()
        yield server


def measure_import(bench: Bench, data: DataSet, tables: list[Path]) -> tuple[str, str, str]:
    """Returns the CPU time and the bytes per reading, and the cost of a restart."""
    with victoria(bench) as server:
        if not server:
            return "", "", ""
        before = cpu_s(server.process)
        server.load(tables)
        cost = cpu_s(server.process) - before
        server.terminate(["victoria"], 60)
        size = folder_bytes(Path(server.path("data", "data"))) + folder_bytes(Path(server.path("data", "indexdb")))
        server.begin()
        return (f"{cost / data.readings * 1e6:.2f} µs", f"{size / data.readings:.2f} bytes",
                f"{cpu_s(server.process):.2f} s; {resident_mb(server.process):.0f} MB")


def measure_queries(bench: Bench, data: DataSet, hour: int) -> tuple[str, str, str]:
    """Loads the queried sensor alone. Returns the CPU time for one hour, a plot and hourly averages."""
    with victoria(bench) as server:
        if not server:
            return "", "", ""
        with bench.tables(DataSet(1, data.hours, data.interval, data.begin)) as tables:
            server.load(tables)
        whole = {"start": data.begin, "end": data.end}
        return (server.query_ms("/api/v1/export", 3600 // data.interval, match="s0", start=hour, end=hour + 3600),
                server.query_ms("/api/v1/query_range", 1000, query="rollup_candlestick(s0)", step=max(1, data.hours * 3600 // 1000), **whole),
                server.query_ms("/api/v1/query_range", data.hours, query="avg_over_time(s0[1h])", step=3600, **whole))
