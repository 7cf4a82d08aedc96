#!/usr/bin/env python3
"""Goal: deploy/certificates refuses mistakes without changing a file, and shows the state of each certificate.
Method: runs the script in a temporary folder. Usage: test_certificate_tool.py PROGRAM_FOLDER [TEST...]"""
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

TOOL = Path(__file__).resolve().parents[2] / "deploy/certificates"


class CertificateToolTest(unittest.TestCase):
    def setUp(self) -> None:
        self.folder = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.run_tool("plant tls p 1 2")

    def run_tool(self, line: str, status: int = 0) -> str:
        done = subprocess.run([TOOL, *line.split()], cwd=self.folder, capture_output=True, text=True, check=False)
        self.assertEqual(done.returncode, status, f"{line}: {done.stdout}{done.stderr}")
        return done.stdout + done.stderr

    def refuse(self, line: str, status: int, reason: str) -> None:
        def read_files() -> dict[Path, bytes]:
            return {path: path.read_bytes() for path in self.folder.rglob("*") if path.is_file()}

        before = read_files()
        self.assertIn(reason, self.run_tool(line, status))
        self.assertEqual(read_files(), before)

    def test_authority_is_never_replaced(self) -> None:
        self.refuse("authority tls p", 1, "already has")
        (self.folder / "tls/authority.key").unlink()
        for line in ("plant tls p 1", "authority tls p", "site tls p 1", "renew tls p 1"):
            self.refuse(line, 1, "where you keep authority.key")

    def test_another_plants_name_is_refused(self) -> None:
        (self.folder / "other.toml").write_text('[plant]\nname = "pp"\n[workstations]\nport = 7402\n'
                                                '[[sites]]\nnumber = 1\nname = "a"\naddress = "127.0.0.1"\nport = 7401\n')
        for line in ("renew tls pp 1", "site tls pp 3", "plant tls pp 1", "renew-authority tls pp", "workstation tls other.toml desk"):
            self.refuse(line, 2, "belongs to plant 'p', not 'pp'")

    def test_sites_under_an_authority_with_another_name_are_renewed(self) -> None:
        self.run_tool("authority company firm")
        for name in ("authority.pem", "authority.key"):
            (self.folder / "company" / name).replace(self.folder / "tls" / name)
        self.assertIn("Renewed tls/site-1.pem", self.run_tool("renew tls p 1"))
        self.assertIn("was issued for plant 'p'", self.run_tool("site tls firm 2"))

    def test_arguments_are_checked(self) -> None:
        for line in ("site tls p 1 30d", "site tls p 1 0", "authority new p 1y"):
            self.refuse(line, 2, "number of days")
        for line in ("renew tls p", "site tls p", "revoke tls"):
            self.refuse(line, 2, "wrong number of arguments")
        self.assertIn("ignored the last 1 argument", self.run_tool("site tls p 1 30 2"))
        self.assertIn("stops working when", self.run_tool("site tls p 1 4000"))

    def test_show_names_each_file_and_its_state(self) -> None:
        for line in ("plant tls p 3 4 5", "site tls p 2 20", "revoke tls 3"):
            self.run_tool(line)
        self.run_tool("show tls")
        (self.folder / "tls/site-4.pem").write_bytes((self.folder / "tls/site-4.pem").read_bytes()[:300])
        (self.folder / "tls/site-5.key").write_bytes((self.folder / "tls/site-1.key").read_bytes())
        rows = self.run_tool("show tls", 1).splitlines()[1:]
        expected = (r"authority.pem +p +20\d\d-.* valid", "site-1.pem +p .* valid", "site-2.pem .* expires within 30 days", "site-3.pem .* revoked",
                    "site-4.pem .* damaged", "site-5.pem .* does not match")
        for row, pattern in zip(rows, expected, strict=True):
            self.assertRegex(row, pattern)
        self.refuse("show absent", 1, "no certificates")


if __name__ == "__main__":
    del sys.argv[1]
    unittest.main()
