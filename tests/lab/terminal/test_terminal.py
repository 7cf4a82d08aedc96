#!/usr/bin/python3
"""Goal: operators can do their jobs in a browser, each step is recorded once under the right name despite faults, and nobody else gets in.
Method: Chromium on the example line under `cohort plant run`, at two sizes. The tests follow one another.
Usage: test_terminal.py PROGRAM_FOLDER"""
import contextlib
import http.client
import http.server
import json
import os
import re
import signal
import socket
import ssl
import subprocess
import sys
import tempfile
import threading
import time
import urllib.parse
from pathlib import Path

sys.dont_write_bytecode = True
HERE = Path(__file__).resolve().parent
sys.path.insert(0, str(HERE.parent))
from browser import Browser, Keys  # noqa: E402
from one_machine import OneMachine  # noqa: E402
from process_plant import enter_own_network, until  # noqa: E402

PASSWORD = "correct horse"
MARKUP = "</textarea>\"'><img id=x src=x onerror=alert(1)>&amp;{}"


def run_scenarios(plant, browser, prefix):
    for line in (HERE / "scenarios.txt").read_text().splitlines():
        if not line or line.startswith("#"):
            continue
        verb, *words = line.replace("$", prefix).split(" | ")
        if verb == "run":
            plant.do(*words[0].split())
        elif verb == "records":
            assert words[1] in (output := plant.do(*words[0].split())), f"{line}: {output}"
        elif verb == "disabled":
            browser.settle()
            assert browser.find(words[0]) and not browser.can_tap(words[0]), line
        elif verb == "picture":
            browser.settle()
            browser.picture(words[0])
            assert not (faults := browser.layout_faults()), f"{line}: {faults}"
        elif verb != "job":
            # A scan lands where the reply to the last tap has put the cursor.
            browser.settle()
            getattr(browser, verb)(*words)
    assert not (errors := browser.script_errors()), errors


def request(address, form=None, context=None, **headers):
    """Returns the status, headers and body of one request. A form is posted as the script would, unless `headers` differ."""
    url = urllib.parse.urlsplit(address)
    connection = http.client.HTTPSConnection(url.netloc, context=context) if context else http.client.HTTPConnection(url.netloc)
    if form is not None:
        headers = {"Origin": f"{url.scheme}://{url.netloc}", "Cohort-Terminal": "1"} | headers
        form = urllib.parse.urlencode(form, quote_via=urllib.parse.quote)
    with contextlib.closing(connection):
        connection.request("GET" if form is None else "POST", url.path + ("?" + url.query if url.query else ""), form, headers)
        reply = connection.getresponse()
        return reply.status, reply.headers, reply.read().decode(errors="replace")


def gateway_pid(plant):
    for folder in Path("/proc").glob("[0-9]*"):
        with contextlib.suppress(OSError):
            words = (folder / "cmdline").read_text().split("\0")
            if words[0].endswith("cohort-terminal-gateway") and plant.file in words:
                return int(folder.name)
    return None


def cookies_of(browser):
    return "; ".join(f"{each['name']}={each['value']}" for each in browser.driver.get_cookies())


def select(plant, browser, lot, tool, *options):
    plant.do("lots", "start", "Diode", "--wafers", "2", "--lot", lot, *options)
    browser.scan(tool)
    browser.scan(lot)
    browser.wait("the lot is selected", lambda: lot in browser.text("h1") and browser.can_tap("Track in"))


def without_users_only_the_printed_address_admits(plant, browser, address):
    assert ":7441/" in address, "the busy port 7440 is skipped"
    assert plant.do("plant", "terminal").strip() == address
    assert os.stat(plant.site_path(1, "terminal.address")).st_mode & 0o077 == 0
    root = address[:address.index("/t/")]
    assert request(root + "/t/board")[0] == 403 and request(root + "/t/" + "0" * 32 + "/board")[0] == 404
    assert request(address + "board", Host="rebound.example:7441")[0] == 421
    status, headers, _ = request(address + "board")
    assert status == 200 and "default-src 'none'" in headers["Content-Security-Policy"]
    assert request(root + "/v1/lots")[0] == 404 and request(address + "operate", {"x": "y" * (5 << 20)})[0] == 413
    assert "no users" in plant.must("plant terminal --open line.example", 1)
    browser.driver.get(address)
    browser.picture("name")
    browser.scan("CLEAN-1")
    browser.says("error", "CLEAN-1 is a tool")
    browser.log_in("maria")
    browser.picture("tools")


def jobs_at_a_pc(plant, browser, _):
    run_scenarios(plant, browser, "A-")
    assert {step["user"] for step in plant.lot("A-1")["history"]} == {"maria"}
    # A record with this many values is archived at once.
    plant.do("lots", "start", "Diode", "--lot", "BULK", "--op", "30")
    plant.do("lots", "track-in", "BULK", "--station", "ELLIPSO", "--op", "30")
    plant.do("lots", "track-out", "BULK", "--op", "30", *(f"--value=thickness@{slot}=500,501,{480 + slot}" for slot in range(1, 26)))
    plant.do("lots", "undo-track-out", "BULK", "--op", "30", "--reason", "typo")
    browser.scan("BULK")
    browser.shows("thickness, slot 25, site 3", "505")
    browser.has("the track-out was undone")


def double_tap_reload_and_back_record_a_step_once(plant, browser, address):
    browser.driver.get(address + "operate?tool=CLEAN-2")
    browser.has("CLEAN-2", "#tool")
    select(plant, browser, "TWICE", "CLEAN-2")
    browser.wait("the button reacts", lambda: browser.script("return Date.now() - changedAt > REACTION_MS"))
    before = browser.script("return readFields()")
    browser.script("arguments[0].click(); arguments[0].click()", browser.find("Track in"))
    browser.says("done", "Start processing TWICE")
    browser.driver.refresh()
    browser.says("done", "Start processing TWICE")
    for name in ("Now", "Track out"):
        browser.tap(name)
    browser.says("done", "Next: op 20")
    browser.tap("Board")
    browser.has("WIP")
    browser.driver.back()
    browser.says("done", "Next: op 20")
    # Even an old page's tap, sent again, is recognized.
    cookie = cookies_of(browser)
    assert "Refused" not in request(address + "operate", before | {"do": "tap", "name": "Track in"}, Cookie=cookie)[2]
    assert (plant.lot("TWICE")["state"], len(plant.lot("TWICE")["history"])) == ("waiting", 1)


def gateway_kill_keeps_values_and_scans(plant, browser, _):
    select(plant, browser, "KILL", "ELLIPSO", "--op", "30")
    browser.tap("Track in")
    browser.tap("thickness, slot 1, site 1")
    for value in range(501, 507):
        browser.scan(str(value))
    browser.tap("Now")
    browser.wait("the step can be tracked out", lambda: browser.can_tap("Track out"))
    os.kill(pid := gateway_pid(plant), signal.SIGSTOP)
    browser.tap("Track out")
    os.kill(pid, signal.SIGKILL)
    browser.has('"Track out" has had no reply', "#contact")
    assert not browser.can_tap("Track out") and not browser.can_tap("Deselect")
    browser.picture("offline")
    browser.says("error", "outcome is unknown")
    assert plant.lot("KILL")["state"] == "processing", "a tap from before the outage must not act by itself"
    browser.driver.refresh()
    browser.shows("thickness, slot 2, site 3", "506")
    browser.tap("Send again")
    browser.says("done", "Tracked out KILL")
    assert [step["quantities"][0]["count"] for step in plant.lot("KILL")["history"]] == [6]

    for lot in ("FAST-1", "FAST-2"):
        plant.do("lots", "start", "Diode", "--wafers", "2", "--lot", lot)
    os.kill(pid := gateway_pid(plant), signal.SIGSTOP)
    browser.keys(Keys.ENTER.join(["CLEAN-1", "FAST-1", "FAST-2", ""]))
    os.kill(pid, signal.SIGCONT)
    browser.wait("the batch is selected", lambda: browser.can_tap("Track in 2 lots"))
    # The plant executes the next command, but its reply is lost.
    browser.script("""const real = fetch; fetch = async (url, options) => { const reply = await real(url, options);
        if (options.body.includes('do=tap')) { fetch = real; throw new Error('lost'); } return reply; }""")
    browser.tap("Track in 2 lots")
    browser.has("has had no reply", "#contact")
    browser.says("done", "Start processing FAST-1, FAST-2")


def result_file_fills_the_cells(plant, browser, _):
    select(plant, browser, "FILE", "ELLIPSO", "--op", "30")
    browser.tap("Track in")
    browser.says("done", "Start processing FILE")
    for lot, expected in (("OTHER", ("error", "the file is for lot 'OTHER'")), ("FILE", ("prompt", "Check the values"))):
        path = Path(plant.path(lot + ".csv"))
        path.write_text(f"Lot: {lot}\nSlot,Site,thickness\n" + "".join(f"{slot},{site},49{slot}.{site}\n" for slot in (1, 2) for site in (1, 2, 3)))
        browser.script("return document.getElementById('file')").send_keys(str(path))
        browser.says(*expected)
    browser.shows("thickness, slot 2, site 3", "492.3")
    for name in ("Now", "Track out"):
        browser.tap(name)
    browser.says("done", "Tracked out FILE")
    assert "FILE.csv (SHA-256" in json.dumps(plant.lot("FILE"))


def board_starts_a_lot_and_prints(plant, browser, address):
    browser.driver.get(address + "board")
    browser.tap("Start a lot…")
    lot = f"HOT-{browser.size[0]}"
    for field, text in (("Lot name", lot), ("Wafers", "3"), ("Due date", "soon")):
        browser.type(field, text)
    browser.find("Priority").send_keys("hot")
    browser.picture("form")
    browser.tap("Preview")
    browser.says("error", "soon")
    browser.find("Due date").clear()
    browser.driver.refresh()
    browser.shows("Lot name", lot)
    browser.find("Due date").clear()
    browser.tap("Preview")
    browser.says("prompt", "Nothing has changed yet")
    browser.picture("preview")
    browser.tap("Confirm")
    browser.tap(f"Traveler of {lot}")
    browser.has(f"Traveler for lot {lot}")
    browser.driver.back()
    browser.says("done", "done")
    assert (plant.lot(lot)["priority"], plant.lot(lot)["wafers"]) == ("hot", 3)
    for name, page, text in (("lot", "lot?id=A-BOX", "Check for glass"), ("labels", "labels", "SPUTTER"), ("board", "board", "op 10 · RCA")):
        browser.driver.get(address + page)
        browser.has(text)
        assert not (faults := browser.layout_faults()), faults
        browser.picture(name, is_printed=True)
    browser.tap("Switch theme")
    browser.picture("board-dark")
    browser.tap("Operate")
    browser.settle()
    browser.picture("operate-dark", is_printed=True)
    browser.tap("Switch theme")


def markup_stays_text(plant, browser, address):
    browser.tap("Change user")
    browser.log_in(MARKUP)
    plant.do("lots", "start", "Diode", "--wafers", "2", "--lot", "MARK", "--op", "40")
    plant.do("lots", "edit-route", "MARK", "replace", "--op", "40", "--copy", "40", "--variant", "V", "--instructions", MARKUP, "--reason", MARKUP)
    for text in ("COATER", "MARK", MARKUP):
        browser.scan(text)
    browser.tap("Track in")
    browser.says("done", "Start processing")
    browser.has(MARKUP, ".instructions")
    browser.type("Comment", MARKUP)
    for name in ("Now", "Track out", "Problem…", "Tool down…"):
        browser.tap(name)
    browser.type("Reason", MARKUP)
    browser.tap("Log down")
    browser.has(MARKUP, "#list")
    for command, field in (("hold", "Reason"), ("comment", "Comment")):
        browser.driver.get(address + f"command?name=lots%20{command}&lot=MARK")
        browser.find(field).send_keys(MARKUP)
        for name in ("Preview", "Edit"):
            browser.tap(name)
        browser.shows(field, MARKUP)
        browser.tap("Preview")
        browser.has(MARKUP, "dl")
        browser.tap("Confirm")
        browser.says("done", "done")
    for page, count in (("lot?id=MARK", 8), ("board", 3), ("lot?id=" + urllib.parse.quote(MARKUP + "?"), 2)):
        browser.driver.get(address + page)
        browser.wait(f"{page} has the text {count} times", lambda: browser.text().count(MARKUP) >= count)
        assert not browser.script("return document.querySelector('img')")
    plant.do("stations", "set", "COATER", "standby", "--reason", "test")
    assert not (errors := browser.script_errors()), errors


def odd_input_gets_an_answer(plant, browser, address):
    pid, cookie = gateway_pid(plant), cookies_of(browser)
    plant.do("lots", "start", "Diode", "--wafers", "2", "--lot", "ODD", "--op", "30")
    plant.do("lots", "track-in", "ODD", "--station", "ELLIPSO", "--op", "30")
    state = re.search(r'name="state" value="(\w+)"', request(address + "operate?lot=ODD", {}, Cookie=cookie)[2])[1]
    for text in (b"", b"\xff\xfe\0", b"-9223372036854775808", b"x" * 200_000):
        quoted = urllib.parse.quote(text[:2000])
        fields = ("name", "keys", "before", "content", "layout", "cursor", "user", "f:Comment", "f:reason", "f:step", "f:slots:1", "f:product")
        form = dict.fromkeys(fields, text) | {"state": state}
        for action in ("scan", "tap", "enter", "tool", "lot", "file"):
            assert request(address + "operate", form | {"do": action}, Cookie=cookie)[0] in (200, 422), (action, text[:9])
        assert request(address + "operate", form | {"state": text, "lost_ms": text}, Cookie=cookie)[0] == 200, text[:9]
        for page in (f"lot?id={quoted}", f"labels?lot={quoted}", f"command?name={quoted}", f"command?name=lots%20hold&lot={quoted}",
                     "command?name=lots%20hold&lot=ODD", "command?name=lots%20start", "login"):
            assert request(address + page, form | {"do": "preview"}, Cookie=cookie)[0] in (200, 204, 403, 422), (page[:30], text[:9])
    assert gateway_pid(plant) == pid
    plant.do("lots", "abort", "ODD", "--op", "30", "--not-started", "--reason", "test")


def another_origin_changes_nothing(plant, browser, address):
    browser.driver.get(address + "command?name=lots%20hold&lot=A-2")
    browser.find("Reason").send_keys("forged")
    browser.tap("Preview")
    browser.says("prompt", "Nothing has changed yet")
    form = browser.script("return readFields()") | {"do": "confirm"}
    cookie = cookies_of(browser)
    target = browser.driver.current_url
    # This origin is on the same site, so the browser sends the cookie.
    handler = type("Quiet", (http.server.BaseHTTPRequestHandler,), {"log_message": lambda *_: None})
    with http.server.ThreadingHTTPServer(("127.0.0.1", 0), handler) as other:
        threading.Thread(target=other.serve_forever, daemon=True).start()
        browser.driver.get(f"http://127.0.0.1:{other.server_port}/")
        browser.script("""const form = Object.assign(document.createElement('form'), {method: 'POST', action: arguments[0]});
            for (const [name, value] of Object.entries(arguments[1])) form.append(Object.assign(document.createElement('input'), {name, value}));
            document.body.append(form); form.submit()""", target, form)
        browser.has("did not come from a page of this terminal")
        other.shutdown()
    assert request(target, form, Cookie=cookie, Origin="http://127.0.0.1:1")[0] == 403
    assert plant.lot("A-2")["state"] == "waiting"
    assert request(target, form, Cookie=cookie)[0] == 200 and plant.lot("A-2")["state"] == "held"


def jobs_at_a_tablet_with_users(plant, browser, address):
    plant.do("users", "add", "admin", "--roles", "admin", given=PASSWORD)
    plant.do("login", "admin", given=PASSWORD)
    for name, role in (("eng", "engineer"), ("op", "operator"), ("wall", "viewer")):
        plant.do("users", "add", name, "--roles", role, given=PASSWORD)
    for lot in ("FAST-1", "FAST-2"):
        plant.do("lots", "abort", lot, "--op", "10", "--not-started", "--reason", "test")
    browser.resize(800, 1280)
    browser.driver.get(address + "board")
    browser.has("Password")
    browser.picture("login")
    browser.log_in("eng", PASSWORD)
    browser.tap("Operate")
    browser.has("Track in")
    run_scenarios(plant, browser, "B-")
    assert {step["user"] for step in plant.lot("B-1")["history"]} == {"eng"}
    board_starts_a_lot_and_prints(plant, browser, address)


def operator_may_not_scrap(plant, browser, address):
    cookie = cookies_of(browser)
    browser.driver.get(address + "command?name=lots%20scrap&lot=B-2")
    browser.find("Reason").send_keys("test")
    browser.tap("Preview")
    browser.says("prompt", "Nothing has changed yet")
    engineers_form, target = browser.script("return readFields()") | {"do": "confirm"}, browser.driver.current_url
    browser.tap("Operate")
    browser.tap("Change user")
    browser.log_in("op", PASSWORD)
    assert request(address + "board", Cookie=cookie)[0] == 403, "the logout revokes the session"
    assert [row["sessions"] for row in plant.ask("users")[0]["users"] if row["user"] == "eng"] == [0]
    browser.scan("B-2")
    browser.has("B-2", "h1")
    for name in ("Problem…", "Wafer broken…", "Slot 2 is broken", "Dropped"):
        browser.tap(name)
    browser.wait("the report is complete", lambda: browser.can_tap("Hold"))
    assert not browser.can_tap("Scrap")
    browser.tap("Hold")
    browser.says("done", "Ask an engineer")
    browser.tap("Traveler")
    browser.has("Broken wafer in slot 2: Dropped")
    assert browser.find("Release hold…") and "Scrap" not in browser.script("return document.querySelector('main').textContent")
    cookie = cookies_of(browser)
    assert "engineer" in request(target, engineers_form, Cookie=cookie)[2] and plant.lot("B-2")["wafers"] == 4


def idle_terminal_locks_but_a_wall_display_does_not(plant, browser, address):
    cookie = request(address + "login", {"user": "wall", "password": PASSWORD})[1]["Set-Cookie"].split(";")[0]
    browser.tap("Operate")
    select(plant, browser, "IDLE", "ELLIPSO", "--op", "30")
    browser.tap("Track in")
    browser.type("thickness, slot 1, site 1", "477")
    browser.wait("no more input is pending", lambda: browser.script("return !isActive && !isBusy && queue.length === 0"))
    plant.set_clock(20 / 1440)
    browser.has("Password")
    assert "IDLE" not in browser.text()
    browser.log_in("op", PASSWORD)
    browser.shows("thickness, slot 1, site 1", "477")
    # A session lasts for eight hours.
    for hours in (5, 10, 15):
        plant.set_clock(hours / 24)
        _, headers, page = request(address + "board", {"do": "poll"}, Cookie=cookie)
        assert "WIP" in page and "Start a lot" not in page, page
        cookie = headers["Set-Cookie"].split(";")[0]


def one_command_opens_it_to_the_network(plant, _browser, address):
    plant.variables = {}  # A certificate from the false clock would not be valid yet.
    assert "not a host name" in plant.must("plant terminal --open https://line", 1)
    output = plant.must("plant terminal --open localhost --open 127.0.0.1")
    assert all(system in output for system in ("Windows", "Android", "iPadOS")), output
    folder = Path(plant.path("plant-terminal"))
    address = until("the address is new", lambda: re.match(r"https://localhost:7440/t/$", plant.call("plant terminal")[1]))[0]
    context = ssl.create_default_context(cafile=folder / "authority.crt")
    status, headers, _ = request(address + "login", {"user": "op", "password": PASSWORD}, context)
    assert status == 204 and all(word in headers["Set-Cookie"] for word in ("__Host-", "Secure", "HttpOnly", "SameSite=Strict"))
    authority = (folder / "authority.crt").read_text()
    assert "renewed" in plant.must("plant terminal --open localhost")
    assert (folder / "authority.crt").read_text() == authority
    (folder / "authority.crt").unlink()
    assert "put both files" in plant.must("plant terminal --open localhost", 1), "a saved key is never replaced by mistake"
    (folder / "authority.crt").write_text(authority)
    for name, is_allowed in (("DNS:localhost", True), ("DNS:bank.example", False), ("IP:10.0.0.1", False)):
        subprocess.run(["openssl", "req", "-x509", "-new", "-key", folder / "key.pem", "-subj", "/O=test", "-addext", "subjectAltName=" + name,
                        "-CA", folder / "authority.crt", "-CAkey", folder / "authority.key", "-out", plant.path("other.pem")],
                       check=True, capture_output=True)
        verified = subprocess.run(["openssl", "verify", "-CAfile", folder / "authority.crt", plant.path("other.pem")], check=False, capture_output=True)
        assert (verified.returncode == 0) == is_allowed, name
    assert "is not valid for localhost" in plant.must(f"plant terminal --open localhost --certificate other.pem --key {folder}/key.pem", 1)
    statuses = [request(address + "login", {"user": f"nobody{number}", "password": "wrong"}, context)[0] for number in range(21)]
    assert statuses[0] == 403 and 429 in statuses, statuses
    assert "https://localhost" in plant.must(f"plant terminal --open localhost --certificate {folder}/certificate.pem --key {folder}/key.pem")


def main():
    enter_own_network()
    programs = Path(sys.argv[1]).resolve()
    with tempfile.TemporaryDirectory() as folder, OneMachine(programs, folder, "") as plant, socket.create_server(("127.0.0.1", 7440)) as busy:
        os.unlink(plant.file)
        plant.must(f"plant convert --sheets {HERE.parents[2]}/deploy/config/diode-line --output plant.toml")
        plant.write_plant_file(Path(plant.file).read_text().replace("plant-data", "data"))
        plant.use_false_clock()
        plant.variables["COHORT_SESSION"] = plant.path("session")
        assert plant.boot("in a browser"), plant.output
        busy.close()
        address = re.search(r"in a browser: (\S+)", plant.output)[1]
        plant.do("lots", "import", str(HERE.parents[2] / "deploy/config/diode-line/wip.csv"), "--yes")
        browser = Browser(Path(folder, "profile"))
        try:
            for test in (without_users_only_the_printed_address_admits, jobs_at_a_pc, double_tap_reload_and_back_record_a_step_once,
                         gateway_kill_keeps_values_and_scans, result_file_fills_the_cells, board_starts_a_lot_and_prints, markup_stays_text,
                         odd_input_gets_an_answer, another_origin_changes_nothing, jobs_at_a_tablet_with_users, operator_may_not_scrap,
                         idle_terminal_locks_but_a_wall_display_does_not, one_command_opens_it_to_the_network):
                started = time.monotonic()
                test(plant, browser, address)
                print(f"passed: {test.__name__} ({time.monotonic() - started:.1f} s)", flush=True)
        finally:
            browser.driver.quit()
            plant.shut_down()


if __name__ == "__main__":
    main()
