"""Carries out `cohort plant terminal --open`: gives the browser terminal a certificate and a network address (docs/guide/terminal.md)."""
import argparse
import contextlib
import ipaddress
import json
import os
import re
import shutil
import ssl
import subprocess
import sys
import tempfile
import tomllib
from pathlib import Path

#: iPadOS rejects a server certificate that is valid for more than 825 days.
CERTIFICATE_DAYS = 820
AUTHORITY_DAYS = 7300
DEFAULT_PORT = 7440
NEW_KEY = ["-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256", "-nodes"]
HOST_NAME = re.compile(r"([a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?\.)*[a-z]([a-z0-9-]{0,61}[a-z0-9])?")
TABLE = re.compile(r"(?ms)^\[gateways\.terminal\][^\n]*\n(.*?)(?=^\s*\[|\Z)")
TRUST_STEPS = """A new authority was created. Copy {authority} to each terminal, and trust it once:
  Windows   open the file; Install Certificate; Local Machine; Trusted Root Certification Authorities
  Android   Settings; search for "CA certificate"; install the file
  iPadOS    open the file; Settings, Profile Downloaded, Install; then General, About, Certificate Trust Settings
This authority can vouch only for {names} and their subdomains. Its {fingerprint}
Run this command again within {days} days to renew the certificate. For that, keep a copy of the authority's two files: backups omit them."""


class Refused(Exception):
    """A problem that the user can fix. The plant file has not been changed."""


def openssl(*words: str | Path) -> str:
    done = subprocess.run(["openssl", *words], capture_output=True, text=True, check=False, stdin=subprocess.DEVNULL)
    if done.returncode != 0:
        raise Refused(f"openssl {words[0]} failed: {(done.stderr or done.stdout).strip()}")
    return done.stdout.strip()


def address_of(name: str) -> ipaddress.IPv4Address | ipaddress.IPv6Address | None:
    try:
        return ipaddress.ip_address(name)
    except ValueError:
        return None


def name_constraints(names: list[str]) -> str:
    """Returns X.509 constraints that allow only these names. A kind of name that is not mentioned would be unrestricted."""
    addresses = [address for address in map(address_of, names) if address]
    rules = [f"permitted;DNS:{name}" for name in names if not address_of(name)] or ["permitted;DNS:invalid"]
    rules += [f"permitted;IP:{address}/{ipaddress.ip_network(address).netmask}" for address in addresses]
    if not addresses:
        rules += ["excluded;IP:0.0.0.0/0.0.0.0", "excluded;IP:::/::"]
    return ",".join(rules)


def issue_certificate(folder: Path, work: Path, names: list[str]) -> bool:
    """Writes certificate.pem and key.pem to `work`. Returns True if that needed a new authority, which is then also in `work`."""
    alternatives = ",".join(("IP:" if address_of(name) else "DNS:") + name for name in names)
    (work / "extensions").write_text(
        "[authority]\nbasicConstraints=critical,CA:true,pathlen:0\nkeyUsage=critical,keyCertSign\nextendedKeyUsage=serverAuth\n"
        f"subjectKeyIdentifier=hash\nnameConstraints=critical,{name_constraints(names)}\n"
        "[server]\nbasicConstraints=critical,CA:false\nkeyUsage=critical,digitalSignature\nextendedKeyUsage=serverAuth\n"
        f"authorityKeyIdentifier=keyid\nsubjectAltName={alternatives}\n", encoding="ascii")
    openssl("req", "-new", *NEW_KEY, "-subj", "/O=Cohort terminal", "-keyout", work / "key.pem", "-out", work / "request")

    def sign(authority: Path) -> None:
        openssl("x509", "-req", "-in", work / "request", "-CA", authority / "authority.crt", "-CAkey", authority / "authority.key",
                "-days", str(CERTIFICATE_DAYS), "-extfile", work / "extensions", "-extensions", "server", "-out", work / "certificate.pem")
        openssl("verify", "-CAfile", authority / "authority.crt", work / "certificate.pem")

    if (folder / "authority.crt").exists() != (folder / "authority.key").exists():
        raise Refused(f"{folder} has only one of authority.crt and authority.key; put both files there, or delete that one to create a new authority")
    try:
        sign(folder)
        return False
    except Refused:  # There is no authority yet, or it does not cover these names.
        subject = f"/O=Cohort terminal/CN=Cohort authority for {names[0][:40]}"
        openssl("req", "-new", *NEW_KEY, "-subj", subject, "-keyout", work / "authority.key", "-out", work / "authority-request")
        openssl("x509", "-req", "-in", work / "authority-request", "-key", work / "authority.key", "-days", str(AUTHORITY_DAYS),
                "-extfile", work / "extensions", "-extensions", "authority", "-out", work / "authority.crt")
        sign(work)
        return True


def take_certificate(certificate: Path, key: Path, work: Path, names: list[str]) -> None:
    try:
        ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER).load_cert_chain(certificate, key, password=lambda: "")
    except OSError as error:
        raise Refused(f"cannot use {certificate} with {key}: {error}; give PEM files that belong together, without a password") from error

    def check(*options: str) -> subprocess.CompletedProcess[bytes]:
        return subprocess.run(["openssl", "x509", "-in", certificate, "-noout", *options], capture_output=True, check=False)

    for name in names:
        # Only the output is reliable: a mismatch has exit status 0 in OpenSSL 3.0, and 1 in 3.5.
        if b" does match " not in check("-checkip" if address_of(name) else "-checkhost", name).stdout:
            raise Refused(f"{certificate} is not valid for {name}; use one of its names, or ask for another certificate")
    if check("-checkend", "0").returncode != 0:
        raise Refused(f"{certificate} has expired; ask for a new certificate")
    shutil.copyfile(certificate, work / "certificate.pem")
    shutil.copyfile(key, work / "key.pem")


def with_settings(text: str, settings: dict[str, object]) -> str:
    """Returns the plant file with these keys set in [gateways.terminal], and everything else unchanged."""
    expected = tomllib.loads(text)
    expected.setdefault("gateways", {}).setdefault("terminal", {}).update(settings)
    if not TABLE.search(text):
        text += "\n[gateways.terminal]\n"
    if table := TABLE.search(text):
        body = "".join(line for line in table[1].splitlines(keepends=True) if line.split("=")[0].strip() not in settings)
        lines = "".join(f"{key} = {json.dumps(value, ensure_ascii=False)}\n" for key, value in settings.items())
        edited = text[:table.start(1)] + lines + body + text[table.end(1):]
        with contextlib.suppress(tomllib.TOMLDecodeError):
            if tomllib.loads(edited) == expected:
                return edited
    raise Refused("cannot edit the plant file: write its terminal settings as a table [gateways.terminal], with one key per line")


def install(source: Path, target: Path, mode: int, owner: os.stat_result) -> None:
    source.chmod(mode)
    if os.geteuid() == 0:
        os.chown(source, owner.st_uid, owner.st_gid)
    source.replace(target)


def open_terminal(options: argparse.Namespace) -> dict[str, str]:
    names = list(dict.fromkeys(str(address_of(name) or name.lower()) for name in options.name))
    for name in names:
        if not address_of(name) and not HOST_NAME.fullmatch(name):
            raise Refused(f"'{name}' is not a host name or an IP address; give it without https:// and without a port")
    file = options.file.resolve()
    text = file.read_text(encoding="utf-8-sig")
    plant = tomllib.loads(text)
    folder = file.with_name(plant["plant"]["name"] + "-terminal")
    address = "::" if any(":" in name for name in names) else "0.0.0.0"
    edited = with_settings(text, {"address": address, "host_names": names,
                                  "certificate": f"{folder.name}/certificate.pem", "key": f"{folder.name}/key.pem"})
    # The gateway runs as the owner of the plant's data.
    data = file.parent / plant["plant"]["data_directory"]
    gateway = (data if data.exists() else file).stat()
    is_new_authority = False
    with tempfile.TemporaryDirectory(dir=file.parent) as temporary:
        work = Path(temporary)
        if options.certificate:
            take_certificate(options.certificate, options.key, work, names)
        else:
            is_new_authority = issue_certificate(folder, work, names)
        folder.mkdir(exist_ok=True)
        folder.chmod(0o755)
        if is_new_authority:
            install(work / "authority.key", folder / "authority.key", 0o600, file.stat())
            install(work / "authority.crt", folder / "authority.crt", 0o644, file.stat())
        install(work / "key.pem", folder / "key.pem", 0o600, gateway)
        install(work / "certificate.pem", folder / "certificate.pem", 0o644, gateway)
        (work / "plant").write_text(edited, encoding="utf-8")
        install(work / "plant", file, file.stat().st_mode & 0o777, file.stat())
    host = f"[{names[0]}]" if ":" in names[0] else names[0]
    port = plant.get("gateways", {}).get("terminal", {}).get("port", DEFAULT_PORT)
    result = {"address": f"https://{host}:{port}/t/"}
    advice = []
    if len(plant["sites"]) > 1:
        advice.append("Send the changed files to the hosts: cohort-hosts PLANT configure")
    if not any(service["name"] == "terminal-gateway" for service in plant["services"]):
        advice.append("To turn the terminal on, add the service terminal-gateway to the plant file, and restart the plant.")
    if not options.certificate:
        result["authority"] = str(folder / "authority.crt")
        fingerprint = openssl("x509", "-in", result["authority"], "-noout", "-fingerprint", "-sha256").replace("sha256 Fingerprint=", "SHA-256 fingerprint: ")
        advice.append(TRUST_STEPS.format(authority=result["authority"], names=", ".join(names), fingerprint=fingerprint, days=CERTIFICATE_DAYS)
                      if is_new_authority else f"The certificate is renewed for {CERTIFICATE_DAYS} days. The terminals still trust {result['authority']}.")
    return result | {"advice": "\n".join(advice)}


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--name", action="append", required=True)
    for option in ("--file", "--certificate", "--key"):
        parser.add_argument(option, type=Path)
    parser.add_argument("--json", action="store_true")
    options = parser.parse_args()
    try:
        result = open_terminal(options)
    except (Refused, OSError) as error:
        print(f"cohort: {error}", file=sys.stderr)
        return 1
    print(json.dumps(result) if options.json else f"The browser terminal is at {result['address']}\n{result['advice']}".strip())
    return 0


if __name__ == "__main__":
    sys.exit(main())
